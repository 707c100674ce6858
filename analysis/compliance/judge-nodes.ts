/** What a rule says of single nodes. Waivers, `required` and `unique` need more than one node, and come later. */
import { getOrCreate } from "../../model/grouped.ts";
import { namesIn } from "../../services/compile/expression-names.ts";
import { type Selection, WHOLE_VALUE, selectionOf } from "../query/selection.ts";
import type { UnreadFields } from "../query/subject.ts";
import { unlessUnread, unreadFieldGaps } from "../query/unread-fields.ts";
import {
  EXPRESSION_FIELDS,
  type Expression,
  type Outcome,
  namedPart,
  readExpression,
  shownPart,
  valueLine,
} from "../../services/documents/rules/rule-expression.ts";
import type { ComplianceRule, FoundNodes, Violation } from "../../services/documents/rules/rule-types.ts";
import type { Steps } from "../../model/steps.ts";
import type { WorkBudget } from "../../services/cost/work-budget.ts";

/** A node's use of a value that must be unique. */
export interface Claim {
  readonly path: string;
  readonly key: string;
  /** It conflicts only with claims that are not shared. */
  readonly isShared?: true;
}

export interface JudgedNodes {
  /** The number of nodes that the rule applies to. */
  readonly matched: number;
  readonly violations: readonly Violation[];
  readonly claims: readonly Claim[];
  /** For the nodes that stay unread: the fields that the rule needs. */
  readonly doubts: readonly string[];
  /** The nodes whose result depends on an unread field. A report does not list them, but a plan may not add one. */
  readonly undecided: readonly Violation[];
  /** The first node that reached a cost limit. Each such node is an `unknown` violation. */
  readonly limit?: { readonly field: string; readonly path: string; readonly problem: string };
}

interface Program {
  readonly evaluate: Expression;
  readonly selection: Selection;
}

interface Programs {
  readonly where: Program | undefined;
  readonly condition: Program | undefined;
  readonly uniqueBy: Program | undefined;
  readonly shared: Program | undefined;
  readonly names: ReadonlySet<string>;
  readonly selection: Selection;
}

const MAX_TEXT = 200;
const CLAIM_STEPS = 100;
const IDENTITY: Program = { evaluate: (value) => ({ value }), selection: WHOLE_VALUE };
const NO_KEYS: ReadonlySet<string> = new Set();
const compiled = new WeakMap<ComplianceRule, Programs>();

/** A node for which the answer depends on an unread field is no violation. The caller must not let its device pass. */
export function* judgeNodes(
  rule: ComplianceRule,
  { nodes, unreadFields: unread }: Pick<FoundNodes, "nodes" | "unreadFields">,
  work: WorkBudget,
): Steps<JudgedNodes> {
  const { where, condition, uniqueBy, shared, names } = programsOf(rule);
  const violations: Violation[] = [];
  const claims: Claim[] = [];
  const doubts: string[] = [];
  const undecided: Violation[] = [];
  let matched = 0;
  let limit: JudgedNodes["limit"];
  for (const { path, value, unreadFields: own, staysUnread } of nodes) {
    yield;
    work.startStretch();
    const report = (kind: Violation["kind"], message: (text: string) => string, list = violations): void => {
      const line = valueLine(namedPart(value, names));
      const text = shortened(valueLine(shownPart(value, names)));
      list.push({ kind, path, text, message: message(text), identity: JSON.stringify([kind, path, line]) });
    };
    const outcomeOf = (field: string, expression: Program): Outcome | undefined => {
      const outcome = unlessUnread(
        value,
        own ? { ...unread, ...own } : unread,
        { evaluate: (each) => expression.evaluate(each, work), selection: expression.selection },
        (each) => "problem" in each && each.isLimit !== true,
      );
      if (outcome !== undefined && "isLimit" in outcome) limit ??= { field, path, problem: outcome.problem };
      if (outcome !== undefined) return outcome;
      const problem = unreadFieldGaps(own, expression.selection)[0]?.message;
      if (problem !== undefined && staysUnread !== true) return { problem };
      if (problem !== undefined) doubts.push(`${path}: ${problem}`);
      const reason = problem ?? unreadFieldGaps(unread, expression.selection)[0]?.message;
      report(
        "unknown",
        () => `cannot evaluate ${field}: ${reason ?? "it needs a field that cannot be read"}`,
        undecided,
      );
      return undefined;
    };
    const holds = (field: string, expression: Program | undefined): boolean | undefined => {
      const outcome = expression === undefined ? { value: true } : outcomeOf(field, expression);
      if (outcome === undefined) return undefined;
      if ("value" in outcome && typeof outcome.value === "boolean") return outcome.value;
      report("unknown", () => `cannot evaluate ${field}: ${problemOf(outcome)}`);
      return undefined;
    };
    if (holds("where", where) !== true) continue;
    matched += 1;
    if ("lines" in rule.subject && typeof value === "string")
      violations.push({ kind: "condition", path, text: "", message: value, identity: path });
    if (holds("condition", condition) === false)
      report("condition", (text) => `${text === "{}" ? "the node" : text} does not satisfy ${conditionText(rule)}`);
    if (!rule.unique) continue;
    const keysOf = (field: string, expression: Program): ReadonlySet<string> | undefined => {
      const outcome = outcomeOf(field, expression);
      if (outcome && "problem" in outcome) report("unknown", () => `cannot evaluate ${field}: ${outcome.problem}`);
      return outcome && "value" in outcome ? claimedKeys(outcome.value, work) : undefined;
    };
    const keys = keysOf("uniqueBy", uniqueBy ?? IDENTITY);
    const common = keys && (shared ? keysOf("shared", shared) : NO_KEYS);
    if (keys === undefined || common === undefined) continue;
    for (const key of keys) if (!common.has(key)) claims.push({ path, key });
    for (const key of common) claims.push({ path, key, isShared: true });
  }
  return { matched, violations, claims, doubts, undecided, ...(limit && { limit }) };
}

function claimedKeys(result: unknown, work: WorkBudget): ReadonlySet<string> {
  const values: readonly unknown[] = Array.isArray(result) ? result : [result];
  work.trySpend(CLAIM_STEPS * values.length);
  return new Set(values.map(valueLine));
}

/** One for each unread field that the rule reads. */
export function unreadFieldReasons(rule: ComplianceRule, unread: UnreadFields | undefined): readonly string[] {
  return unreadFieldGaps(unread, programsOf(rule).selection).map(({ message }) => message);
}

function programsOf(rule: ComplianceRule): Programs {
  return getOrCreate(compiled, rule, () => {
    const texts = EXPRESSION_FIELDS.flatMap((field) => rule[field] ?? []);
    return {
      where: programOf(rule.where),
      condition: programOf(rule.condition),
      uniqueBy: programOf(rule.uniqueBy),
      shared: withoutBoolean(programOf(rule.shared)),
      names: namesIn(texts),
      selection: rule.unique && rule.uniqueBy === undefined ? WHOLE_VALUE : selectionOf(texts),
    };
  });
}

function programOf(text: string | undefined): Program | undefined {
  if (text === undefined) return undefined;
  const read = readExpression(text);
  return {
    evaluate: typeof read === "object" ? () => ({ problem: read.message }) : read,
    selection: selectionOf([text]),
  };
}

function withoutBoolean(program: Program | undefined): Program | undefined {
  if (program === undefined) return undefined;
  const evaluate: Expression = (value, work) => {
    const outcome = program.evaluate(value, work);
    return "value" in outcome && typeof outcome.value === "boolean"
      ? { problem: "expected values, not true or false" }
      : outcome;
  };
  return { ...program, evaluate };
}

function problemOf(outcome: Outcome): string {
  return "problem" in outcome ? outcome.problem : `it gives ${shortened(valueLine(outcome.value))}, not true or false`;
}

function conditionText({ condition = "" }: ComplianceRule): string {
  return shortened(condition.trim().replaceAll(/\s*\n\s*/gu, " "));
}

export function shortened(text: string): string {
  return text.length <= MAX_TEXT ? text : `${Array.from(text.slice(0, MAX_TEXT)).slice(0, -3).join("")}...`;
}
