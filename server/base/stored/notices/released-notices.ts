/**
 * Parses the warnings and comments of plans that releases up to 0.26 stored without their data. The patterns describe
 * stored text: do not change them when a message is reworded.
 */
import type { NoticeKind } from "../../../../contract/documents.ts";
import { compareNatural } from "../../../../model/natural-order.ts";

const LEFT_OUT_COMMIT = /^not in this plan: commit /u;
const MISSED_LINE = /^(?:[^"]+: line \d+: |\d+ more typed lines )/u;
const UNREAD_CHANGE = /^([^:]+), in desired state: (.*)\.$/su;
const OMITTED_CHANGES = /^[\d,]+ more (?:effect|change)s? not shown; a smaller change shows them\.$/u;

/** Of a warning of a proposal. */
export function parseNoticeKind(notice: string): NoticeKind {
  if (LEFT_OUT_COMMIT.test(notice)) return "left-out-commit";
  return MISSED_LINE.test(notice) ? "missed-line" : "request";
}

/** The effects and operations that a header's warnings give for an unread device. Undefined if some may have been omitted. */
export function parseUnreadChanges(notices: readonly string[], name: string): readonly string[] | undefined {
  if (notices.some((notice) => OMITTED_CHANGES.test(notice))) return undefined;
  return notices.flatMap((notice) => {
    const [, ranges, text] = UNREAD_CHANGE.exec(notice) ?? [];
    return ranges !== undefined && text !== undefined && isInRanges(ranges, name) ? text : [];
  });
}

/** The id of the plan that took the place of a withdrawn one. */
export function parseReplacement(comment: string): string | undefined {
  return /^replaced by plan (\S+)$/u.exec(comment)?.[1];
}

/** `ranges` is a list such as `core1, edge01..edge40`. */
function isInRanges(ranges: string, name: string): boolean {
  const stem = (each: string): string => each.replace(/\d+(?=\D*$)/u, "#");
  return ranges.split(", ").some((range) => {
    const [first = "", last = first] = range.split("..");
    const isBetween = compareNatural(first, name) <= 0 && compareNatural(name, last) <= 0;
    return range === name || (stem(first) === stem(name) && isBetween);
  });
}
