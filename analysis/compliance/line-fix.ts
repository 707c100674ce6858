/**
 * The changes that correct the violations of a rule with `lines` on one device.
 *
 *     rule                  violation                             change
 *     interface Vlan*       interface Vlan10 > no ip proxy-arp    interface Vlan10
 *      no ip proxy-arp                                             no ip proxy-arp
 *     logging host *        logging host *                        none, unless desired state has such a line
 *     forbidden: ip http *  ip http server                        delete that line
 */
import type { Dialect } from "../../codec/cli/dialect.ts";
import type { Pattern } from "../../codec/cli/pattern.ts";
import { pathOf } from "../../codec/cli/predict/state.ts";
import { type PrintedLine, textWithBody } from "../../codec/cli/print-lines.ts";
import type { Line } from "../../codec/cli/split-lines.ts";
import { type Statement, bodyOf, negation, statementsIn } from "../../codec/cli/statements.ts";
import { everyLine } from "../../codec/cli/typed/typed-text.ts";
import { formatInstancePath } from "../../model/path.ts";
import type { Steps } from "../../model/steps.ts";
import { type Children, type DataNode, type DataTree, childrenIn, findNode } from "../../model/tree.ts";
import { isPermanent } from "../../plan/cli/permanent-blocks.ts";
import type { LineChanges } from "../../services/edits/edit.ts";
import type { SecretTest } from "../query/default-communities.ts";
import type { Verdict } from "../query/line-verdicts.ts";
import { ruleVerdicts } from "../query/rule-verdicts.ts";
import type { LinesSubject } from "../query/subject.ts";

export interface FixInput {
  /** The configuration that has the violations: the desired one, or a running one. */
  readonly checked: DataTree;
  readonly desired: DataTree;
  /** The paths of the violations that have no waiver. */
  readonly paths: ReadonlySet<string>;
  /** The paths of the waived violations of desired state. They stay when their block is put back. */
  readonly waived: ReadonlySet<string>;
  readonly secretTest?: SecretTest | undefined;
}

export interface LineFix extends LineChanges {
  readonly unfixed: readonly { readonly path: string; readonly reason: string }[];
}

type Remedy = { readonly rows: readonly string[] } | { readonly remove: string } | { readonly reason: string };

const DRIFTED = "its block has drifted; accept or revert that drift first";

export function* lineFix(
  dialect: Dialect,
  subject: LinesSubject,
  { checked, desired, paths, waived, secretTest }: FixInput,
): Steps<LineFix> {
  const found = yield* ruleVerdicts(dialect, subject, checked, secretTest);
  const needsDesired = checked !== desired && !subject.forbidden;
  const inDesired = needsDesired ? yield* ruleVerdicts(dialect, subject, desired, secretTest) : found;
  const wanted = inDesired.filter(({ path, isForbidden }) => !isForbidden && !waived.has(path));
  const rows: string[] = [];
  const remove = new Set<string>();
  const unfixed: LineFix["unfixed"][number][] = [];
  for (const violation of found.filter(({ path, value }) => typeof value === "string" && paths.has(path))) {
    yield;
    const remedy = violation.isForbidden
      ? removal(dialect, { checked, desired }, violation)
      : addition(dialect, violation, wanted);
    if ("rows" in remedy) rows.push(...remedy.rows);
    else if ("remove" in remedy) remove.add(remedy.remove);
    else unfixed.push({ path: violation.path, reason: remedy.reason });
  }
  return { text: rows.map((row) => `${row}\n`).join(""), remove: [...remove], unfixed };
}

/** Deleting a line is right only if the rule forbids all of it. A setting that is always shown is negated instead. */
function removal(
  dialect: Dialect,
  { checked, desired }: Pick<FixInput, "checked" | "desired">,
  { above, rule, found: [line] }: Verdict,
): Remedy {
  if (line === undefined) return { reason: "it holds by default, so there is no line to delete" };
  if (line.pattern.kind === "numbers" || /\S\*|\*\S/u.test(rule.text) || rule.body?.includes("*") === true)
    return { reason: "the rule forbids only a part of the line; load the right line, or require it in a rule" };
  const chain: Statement[] = [];
  for (const { node } of [...above, line]) {
    const block = chain.at(-1);
    chain.push(...chainTo(node, block?.pattern ?? dialect.root, block ? childrenIn(block.node) : checked.roots));
  }
  const path = pathOf(chain);
  if (line.pattern.has.permanent !== undefined && line.pattern.has.toggle !== undefined) {
    if (above.length > 0 && findNode(desired, path.slice(0, -1)) === undefined) return { reason: DRIFTED };
    const negated = { ...asLine(line), text: negation(line.text, line.pattern.negation) };
    return { rows: [...above.map(asLine), negated].flatMap((each, depth) => rowsOf(dialect, each, depth)) };
  }
  if (line.pattern.has.permanent === true || isPermanent(line)) return { reason: "the device cannot delete the line" };
  return { remove: formatInstancePath(path) };
}

/** A line of a block, after the inline groups that hold it. Empty if it is not there. */
function chainTo(node: DataNode, parent: Pattern, children: Children): readonly Statement[] {
  for (const each of statementsIn(parent, children)) {
    if (each.node === node) return [each];
    const inner = each.pattern.has.inline === undefined ? [] : chainTo(node, each.pattern, childrenIn(each.node));
    if (inner.length > 0) return [each, ...inner];
  }
  return [];
}

/** The lines are merged into desired state, so its verdicts say where they go. */
function addition(dialect: Dialect, violation: Verdict, wanted: readonly Verdict[]): Remedy {
  const own = counterparts(violation, wanted);
  if (own.length === 0) return { reason: DRIFTED };
  const rows: string[] = [];
  for (const { above, rule, found } of own) {
    const lines = isLiteral(rule) ? [rule] : found.map(asLine);
    if (lines.length === 0) return { reason: "the rule has * in place of the text to write" };
    rows.push(...above.flatMap((block, depth) => rowsOf(dialect, asLine(block), depth)));
    rows.push(...lines.flatMap((line) => rowsOf(dialect, line, above.length)));
  }
  return { rows };
}

/** A line of the rule may be spelled differently in two states, such as an entry that gets the next free number. */
function counterparts({ path, above, rule }: Verdict, wanted: readonly Verdict[]): readonly Verdict[] {
  const same = wanted.filter((each) => each.path === path || each.path.startsWith(`${path} > `));
  if (same.length > 0) return same;
  const place = (blocks: Verdict["above"]): string => blocks.map(({ text }) => text).join("\n");
  return wanted.filter((each) => each.rule.number === rule.number && place(each.above) === place(above));
}

function isLiteral(rule: Line): boolean {
  return everyLine([rule]).every(({ text, body = "" }) => !(text + body).includes("*"));
}

function asLine({ text, node }: PrintedLine): Line {
  return { text, body: bodyOf(node), number: 0, children: [] };
}

function rowsOf(dialect: Dialect, line: Line, depth: number): readonly string[] {
  const own = dialect.indent.repeat(depth) + textWithBody(dialect, line);
  return [own, ...line.children.flatMap((child) => rowsOf(dialect, child, depth + 1))];
}
