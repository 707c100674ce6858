/** The entries of a rule list, and the lines that a device prints for them. */
import { countBefore } from "../../../model/binary-search.ts";

export interface ListEntry {
  readonly seq: number;
  /** Empty if the number has only remarks. */
  readonly rule: string;
  /** The remarks above it, which the device deletes with it. */
  readonly remarks: readonly string[];
}

export interface Entries {
  readonly entries: readonly ListEntry[];
  /** The remarks that have no entry. */
  readonly loose: readonly string[];
}

export interface Numbering {
  /** The numbers that are printed. `irregular`: those that are not STEP above the previous one. */
  readonly shows: "all" | "irregular" | "none";
  /** Whether commands can insert and remove entries, only append and remove them, or only append them. */
  readonly edits: "insert" | "remove" | "append";
  /** The text before a number. */
  readonly prefix?: string;
  /** Otherwise a remark is an entry of its own. */
  readonly attachesRemarks?: true;
  readonly padsAction?: true;
}

export const NUMBERINGS: ReadonlyMap<string, Numbering> = new Map<string, Numbering>([
  ["numbered", { shows: "all", edits: "insert" }],
  ["grouped", { shows: "all", edits: "insert", attachesRemarks: true }],
  ["hidden", { shows: "none", edits: "insert", attachesRemarks: true, padsAction: true }],
  ["sequence", { shows: "all", edits: "insert", prefix: "sequence " }],
  ["sparse", { shows: "irregular", edits: "insert", prefix: "sequence " }],
  ["appended", { shows: "none", edits: "remove", padsAction: true }],
  ["whole", { shows: "none", edits: "append" }],
  ["named", { shows: "none", edits: "append" }],
]);

export const STEP = 10;

const ENTRY = /^(?:(?:sequence )?(\d+) +)?((?:permit|deny|remark|evaluate|dynamic)(?: .*)?)$/u;

export function splitEntry(line: string): { readonly seq: number | undefined; readonly rule: string } | undefined {
  const [, seq, rule] = ENTRY.exec(line) ?? [];
  return rule === undefined ? undefined : { seq: seq === undefined ? undefined : Number(seq), rule };
}

export function isRemark(rule: string): boolean {
  return rule.startsWith("remark");
}

export function isFilter({ rule }: ListEntry): boolean {
  return rule !== "" && !isRemark(rule);
}

/** Entries without a printed number get the one that they have after a reload. */
export function readEntries({ attachesRemarks, shows, prefix }: Numbering, lines: readonly string[]): Entries {
  const entries = new Map<number, ListEntry>();
  const loose: string[] = [];
  let last = 0;
  for (const { seq, rule } of lines.flatMap((line) => splitEntry(line) ?? [])) {
    if (isRemark(rule) && seq === undefined && (attachesRemarks === true || shows === "all")) {
      loose.push(rule);
      continue;
    }
    last = seq ?? last + STEP;
    const entry = entries.get(last) ?? { seq: last, rule: "", remarks: shows === "none" ? loose.splice(0) : [] };
    if (isRemark(rule) && attachesRemarks === true) entries.set(last, { ...entry, remarks: [...entry.remarks, rule] });
    // Some releases give a remark the number of its entry in these lists too.
    else if (prefix !== undefined && entry.rule !== "")
      entries.set(last, { seq: last, rule, remarks: [...entry.remarks, entry.rule] });
    else entries.set(last, { ...entry, rule });
  }
  return { entries: [...entries.values()].sort((a, b) => a.seq - b.seq), loose };
}

export function withNumber({ prefix = "" }: Numbering, seq: number, rule: string): string {
  return `${prefix}${String(seq)} ${rule}`.trimEnd();
}

/** `previous` is the entry above the first one. */
export function printEntries(numbering: Numbering, entries: readonly ListEntry[], previous?: ListEntry): string[] {
  return entries.flatMap(({ seq, rule, remarks }, at) => {
    const isRegular = seq === ((entries[at - 1] ?? previous)?.seq ?? 0) + STEP;
    const isShown = numbering.shows === "all" || (numbering.shows === "irregular" && !isRegular);
    return [...remarks, rule].filter(Boolean).map((text) => (isShown ? withNumber(numbering, seq, text) : text));
  });
}

/** The index of the first entry whose number is not lower. */
export function placeOf(entries: readonly ListEntry[], seq: number): number {
  return countBefore(entries, (entry) => entry.seq < seq);
}
