/**
 * A whole rule with `lines` on a CLI device: `having` narrows its blocks, and `noOther` forbids more lines.
 *
 *     lines: ntp server 192.0.2.1      ntp server 192.0.2.1    required and present
 *     noOther: ntp server *            ntp server 192.0.2.9    forbidden
 */
import type { Dialect } from "../../codec/cli/dialect.ts";
import type { PrintedLine } from "../../codec/cli/print-lines.ts";
import { typedText } from "../../codec/cli/typed/typed-text.ts";
import { grouped } from "../../model/grouped.ts";
import type { Steps } from "../../model/steps.ts";
import { type DataTree, nodeKey } from "../../model/tree.ts";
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

/** Leaves out the forbidden lines that are required, or that enclose a required one. */
function withoutRequired(forbidden: readonly Verdict[], required: readonly Verdict[]): readonly Verdict[] {
  const allowed = new Set<string>();
  for (const { above, found } of required) {
    for (const line of found) allowed.add(placeOf([...above, line]));
    for (const depth of above.keys()) allowed.add(placeOf(above.slice(0, depth + 1)));
  }
  return forbidden.filter(({ above, found: [line] }) => line === undefined || !allowed.has(placeOf([...above, line])));
}

function placeOf(lines: readonly PrintedLine[]): string {
  return JSON.stringify(lines.map(({ group, node }) => [group, nodeKey(node)]));
}

/** A verdict outside any block stays. One is unknown if it is unknown whether its block has the lines. */
function* inBlocksHaving(verdicts: readonly Verdict[], having: string, judge: Judge): Steps<readonly Verdict[]> {
  const blockOf = ({ above }: Verdict): string => above[0]?.text ?? "";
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
