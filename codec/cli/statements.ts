/** Data nodes with their patterns, and the words of each. */
import { sortNaturally } from "../../model/natural-order.ts";
import { type Children, type DataNode, childrenIn, nodeKey } from "../../model/tree.ts";
import { type Value, displayValue } from "../../model/value.ts";
import { numbersText } from "./number-set.ts";
import { BODY, OPAQUE, type Pattern, type Token, UNMATCHED, hasOptionalClause, idOf, withoutCount } from "./pattern.ts";

export interface Statement {
  readonly pattern: Pattern;
  readonly node: DataNode;
}

export const MASK = "(secret)";

/** In document order. The value and body of the parent's own line are not among them. */
export function statementsIn(parent: Pattern, children: Children): readonly Statement[] {
  return [...children.values()].flatMap((node) => {
    const pattern = parent.children.get(node.schema.name);
    return pattern === undefined ? [] : { pattern, node };
  });
}

/** By pattern, then by key. A group that has the first of its patterns comes first, as a peer group before its members. */
export function inPatternOrder(statements: readonly Statement[]): readonly Statement[] {
  const isLater = ({ pattern, node }: Statement): number => {
    const [first] = pattern.children.values();
    const isDefining = pattern.has.inline !== undefined && first?.rules.some(({ name }) => name === "owns") === true;
    return Number(isDefining && !childrenIn(node).has(idOf(first.name)));
  };
  return sortNaturally(statements, ({ pattern, node }) =>
    pattern.isOrdered ? "" : nodeKey(node).replaceAll("']", "\0"),
  ).sort((a, b) => a.pattern.rank - b.pattern.rank || isLater(a) - isLater(b));
}

export function valueIn({ pattern, node }: Statement): Value | undefined {
  const named = (name = ""): DataNode | undefined => childrenIn(node).get(idOf(name));
  const leaf = node.kind === "leaf" ? node : (named(pattern.value?.name) ?? (pattern.secrets && named(OPAQUE)));
  return leaf?.kind === "leaf" ? leaf.value : undefined;
}

/** Undefined if the line has no value. */
export function valueText(statement: Statement): string | undefined {
  if (statement.pattern.kind === "numbers") return numbersText(numbersIn(statement.node));
  const value = valueIn(statement);
  return (value && displayValue(value)) || undefined;
}

export function bodyOf(node: DataNode): string | undefined {
  const leaf = childrenIn(node).get(idOf(BODY));
  return leaf?.kind === "leaf" ? displayValue(leaf.value) : undefined;
}

export function keysIn(node: DataNode): readonly string[] {
  return node.kind === "entry" ? node.keys.map(displayValue) : [];
}

export function numbersIn(node: DataNode | undefined): readonly number[] {
  return [...childrenIn(node).values()].flatMap((each) => ("value" in each ? Number(displayValue(each.value)) : []));
}

export function hasSecret(statement: Statement): boolean {
  return statement.pattern.value?.type === "secret" && valueIn(statement) !== undefined;
}

/** Its words, without those of the groups around it. `instead` replaces the value. */
export function ownText(statement: Statement, instead?: string): string {
  const { pattern, node } = statement;
  const value = valueIn(statement);
  const shown = instead ?? valueText(statement);
  const keys = pattern.name === UNMATCHED ? keysIn(node).map(withoutCount) : keysIn(node);
  const wordOf = (token: Token): string | undefined =>
    typeof token === "string" ? token : token.role === "key" ? keys[pattern.keys.indexOf(token)] : shown;
  const tokens = !shown && hasOptionalClause(pattern) ? pattern.tokens.slice(0, -2) : pattern.tokens;
  const text = tokens.map(wordOf).filter(Boolean).join(" ");
  return value?.type === "boolean" && displayValue(value) === "false" ? `${pattern.negation} ${text}` : text;
}

/** The last statement's line, with the words of the groups before it. `instead` replaces the value. */
export function wholeText(chain: readonly Statement[], instead?: string): string {
  const own = chain.at(-1);
  return own === undefined ? "" : inGroup(groupText(chain.slice(0, -1)), ownText(own, instead), own.pattern.negation);
}

export function maskedText(chain: readonly Statement[]): string {
  return wholeText(chain, chain.slice(-1).some(hasSecret) ? MASK : undefined);
}

/** The words that a line below these statements repeats. */
export function groupText(above: readonly Statement[]): string {
  return above.at(-1)?.pattern.has.inline === undefined ? "" : wholeText(above);
}

/** The negation word stays the first. */
export function inGroup(group: string, text: string, no = "no"): string {
  if (group === "") return text;
  return text.startsWith(`${no} `) ? `${no} ${group} ${negation(text, no)}` : `${group} ${text}`;
}

export function negation(text: string, no = "no"): string {
  return text.startsWith(`${no} `) ? text.slice(no.length + 1) : `${no} ${text}`;
}

export function withoutNegation(text: string, no: string): string {
  return text.startsWith(`${no} `) ? negation(text, no) : text;
}
