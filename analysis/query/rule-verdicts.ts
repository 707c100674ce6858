/**
 * A whole rule with `lines` on a CLI device: `having` narrows its blocks, and `noOther` forbids more lines.
 *
 *     lines: ntp server 192.0.2.1      ntp server 192.0.2.1    required and present
 *     noOther: ntp server *            ntp server 192.0.2.9    forbidden
 */
import type { Dialect } from "../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import { type PrintedLine, linesIn } from "../../codec/cli/print-lines.ts";
import { typedText } from "../../codec/cli/typed/typed-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Steps } from "../../model/steps.ts";
import { type DataTree, childrenIn, nodeKey } from "../../model/tree.ts";
import type { SecretTest } from "./default-communities.ts";
import { type Verdict, lineVerdicts } from "./line-verdicts.ts";
import type { LinesSubject } from "./subject.ts";

type Judge = (lines: string, isForbidden: boolean) => Steps<readonly Verdict[]>;

export function* ruleVerdicts(
  dialect: Dialect,
  { lines, forbidden, having, noOther }: LinesSubject,
  tree: DataTree,
  secretTest: SecretTest | undefined,
): Steps<readonly Verdict[]> {
  const judge: Judge = (text, isForbidden) =>
    lineVerdicts(dialect, { text: typedText(text, dialect), isForbidden, secretTest }, tree);
  const own = yield* judge(lines, forbidden);
  const others = noOther === undefined ? [] : withoutRequired(yield* judge(noOther, true), own);
  const all = [...own, ...others];
  return having === undefined ? all : yield* inBlocksHaving(all, having, judge);
}

/** Leaves out the forbidden lines that are required, or that enclose a required one. One that may be required is unknown. */
function withoutRequired(forbidden: readonly Verdict[], required: readonly Verdict[]): readonly Verdict[] {
  const allowed = new Set<string>();
  const doubtful = new Set<string>();
  for (const { above, found, candidate } of required) {
    if (candidate !== undefined) doubtful.add(placeOf([...above, candidate]));
    for (const line of found) allowed.add(placeOf([...above, line]));
    for (const depth of above.keys()) allowed.add(placeOf(above.slice(0, depth + 1)));
  }
  return forbidden.flatMap((verdict) => {
    const [line] = verdict.found;
    if (line === undefined) return verdict;
    const place = placeOf([...verdict.above, line]);
    if (allowed.has(place)) return [];
    return doubtful.has(place) ? { ...verdict, value: undefined } : verdict;
  });
}

function placeOf(lines: readonly PrintedLine[]): string {
  return JSON.stringify(lines.map(({ group, node }) => [group, nodeKey(node)]));
}

/** The outermost block that a verdict is about, which may be its own line. Empty if there is none. */
function blockOf({ above, found, isForbidden }: Verdict): string {
  return (above[0] ?? (isForbidden ? found.find(isBlock) : undefined))?.text ?? "";
}

/** Without a pattern, only its inner lines show that a line is a block. */
function isBlock({ pattern, node }: PrintedLine): boolean {
  if (pattern.name === UNMATCHED) return linesIn(pattern, childrenIn(node)).length > 0;
  return [...pattern.children.keys()].some((name) => name !== UNMATCHED);
}

/** A verdict outside any block stays. One is unknown if it is unknown whether its block has the lines. */
function* inBlocksHaving(verdicts: readonly Verdict[], having: string, judge: Judge): Steps<readonly Verdict[]> {
  const blocks = new Set(verdicts.map(blockOf).filter((block) => block !== ""));
  const body = having.trimEnd().replaceAll(/^/gmu, " ");
  const text = Array.from(blocks, (block) => `${block}\n${body}\n`).join("");
  const tests = grouped(blocks.size === 0 ? [] : yield* judge(text, false), blockOf);
  return verdicts.flatMap((verdict) => {
    const block = blockOf(verdict);
    if (block === "") return verdict;
    const values = tests.get(block)?.map(({ value }) => value) ?? [undefined];
    if (values.some((value) => typeof value === "string")) return [];
    return values.includes(undefined) && verdict.value !== true ? { ...verdict, value: undefined } : verdict;
  });
}
