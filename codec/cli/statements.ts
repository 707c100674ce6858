/** Data nodes with their patterns, and the words of each. */
import { sortNaturally } from "../../model/natural-order.ts";
import { type Children, type DataNode, childrenIn, nodeKey } from "../../model/tree.ts";
import { type Value, displayValue } from "../../model/value.ts";
import { numbersText } from "./number-set.ts";
import { BODY, type Pattern, type Token, UNMATCHED, idOf, withoutCount } from "./pattern.ts";

export interface Statement {
  readonly pattern: Pattern;
  readonly node: DataNode;
}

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
    return Number(first?.has.defines !== undefined && !childrenIn(node).has(idOf(first.name)));
  };
  return sortNaturally(statements, ({ pattern, node }) =>
    pattern.isOrdered ? "" : nodeKey(node).replaceAll("']", "\0"),
  ).sort((a, b) => a.pattern.rank - b.pattern.rank || isLater(a) - isLater(b));
}

export function valueIn({ pattern, node }: Statement): Value | undefined {
  const leaf = node.kind === "leaf" ? node : childrenIn(node).get(idOf(pattern.value?.name ?? ""));
  return leaf?.kind === "leaf" ? leaf.value : undefined;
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
  const shown = instead ?? (pattern.kind === "numbers" ? numbersText(numbersIn(node)) : value && displayValue(value));
  const keys = pattern.name === UNMATCHED ? keysIn(node).map(withoutCount) : keysIn(node);
  const wordOf = (token: Token): string | undefined =>
    typeof token === "string" ? token : token.role === "key" ? keys[pattern.keys.indexOf(token)] : shown;
  const text = pattern.tokens.map(wordOf).filter(Boolean).join(" ");
  return value?.type === "boolean" && displayValue(value) === "false" ? `no ${text}` : text;
}

/** `no` stays the first word. */
export function inGroup(group: string, text: string): string {
  if (group === "") return text;
  return text.startsWith("no ") ? `no ${group} ${text.slice(3)}` : `${group} ${text}`;
}

export function negation(text: string): string {
  return text.startsWith("no ") ? text.slice(3) : `no ${text}`;
}
