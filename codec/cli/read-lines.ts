/** Nested lines as a data tree. Every line becomes a node, except those that only state a default. */
import type { DataSchemaNode, LeafListSchema, LeafSchema, Schema } from "../../model/schema.ts";
import { type DataNode, type DataTree, childrenIn, childrenOf, nodeKey } from "../../model/tree.ts";
import type { Value } from "../../model/value.ts";
import type { Dialect } from "./dialect.ts";
import { unindented } from "./indented-settings.ts";
import { byListName, holdsNamedLists } from "./lists/named-lists.ts";
import { type Match, type Step, joinWords, matchLine, unmatchedStep, wordsOf } from "./match-line.ts";
import { readNumbers } from "./number-set.ts";
import {
  BODY,
  CLI_MODULE,
  NUMBER,
  OPAQUE,
  type Pattern,
  UNMATCHED,
  idOf,
  isIdentified,
  needsChild,
  repeatedKey,
  withoutCount,
} from "./pattern.ts";
import { withoutRanges } from "./ranges.ts";
import { isOpaque } from "./secret-rules.ts";
import { CliTextError, type Line } from "./split-lines.ts";
import { type Statement, bodyOf, keysIn, ownText, statementsIn } from "./statements.ts";
import { parseValue } from "../../model/values/canonical-value.ts";
import { type Identify, localIdentity } from "./line-identity.ts";
import { getOrCreate } from "../../model/grouped.ts";

/** The inside of a block or group. */
export interface Context {
  readonly schema: Schema;
  readonly pattern: Pattern;
  readonly schemas: ReadonlyMap<string, DataSchemaNode>;
  /** Without it, identities are local. */
  readonly identify?: Identify | undefined;
}

interface Place extends Context {
  readonly nodes: Map<string, DataNode>;
  /** Keeps defaults and empty blocks too, so that the text prints back. */
  readonly isVerbatim: boolean;
  readonly globals: ReadonlySet<string>;
  /** Only for `literalChains`. */
  readonly trace?:
    | { readonly above: readonly Statement[]; readonly chains: Map<Line, readonly Statement[]> }
    | undefined;
}

/** Throws CliTextError. */
export function treeOfLines(schema: Schema, { root }: Dialect, lines: readonly Line[], isVerbatim = false): DataTree {
  const globals = new Set(lines.map(({ text }) => text));
  const top: Place = { schema, pattern: root, schemas: schema.roots, nodes: new Map(), isVerbatim, globals };
  addLines(top, lines);
  if (!isVerbatim) sortNamedLists(top);
  return { schema, roots: top.nodes };
}

function sortNamedLists({ pattern, nodes }: Place): void {
  for (const { node } of statementsIn(pattern, nodes).filter(holdsNamedLists)) {
    const lines = byListName(childrenIn(node).values(), (line) => keysIn(line).join(" "));
    if (node.kind === "container") nodes.set(nodeKey(node), { ...node, children: childrenOf(lines) });
  }
}

/** What a read makes of each line, from the top level down. Defaults, ranges and lines that are nested too deeply have no entry. */
export function literalChains(
  schema: Schema,
  { root }: Dialect,
  lines: readonly Line[],
  identify?: Identify,
): ReadonlyMap<Line, readonly Statement[]> {
  const globals = new Set(lines.map(({ text }) => text));
  const trace = { above: [], chains: new Map<Line, readonly Statement[]>() };
  addLines(
    { schema, pattern: root, schemas: schema.roots, nodes: new Map(), isVerbatim: false, globals, trace, identify },
    lines,
  );
  return trace.chains;
}

function addLines(place: Place, lines: readonly Line[], above: readonly string[] = []): void {
  const absence = place.isVerbatim ? "none" : "declared";
  for (const line of place.isVerbatim ? lines : singleLines(place.pattern, lines)) {
    const options = {
      absence,
      above,
      globals: place.globals,
      hasChildren: line.children.length > 0,
      hasBody: line.body !== undefined,
    } as const;
    const match = matchLine(place.pattern, wordsOf(line.text), options);
    if (match === undefined && place.trace !== undefined) continue;
    if (match === undefined)
      throw new CliTextError(
        line,
        "the line is nested too deeply; add a pattern for its block, or raise dialect.depth",
      );
    if (match.isAbsent) continue;
    const inner = match.groups.reduce((at, group) => inside(at, group.pattern, merged(at, nodeOf(at, group))), place);
    const step = freeStep(inner, match, line);
    const node = merged(inner, nodeOf(inner, step, line.body));
    inner.trace?.chains.set(line, [...inner.trace.above, { pattern: step.pattern, node }]);
    if (line.children.length > 0) addLines(inside(inner, step.pattern, node), line.children, [...above, line.text]);
    if (!place.isVerbatim && needsChild(step.pattern) && childrenIn(node).size === 0) inner.nodes.delete(nodeKey(node));
  }
}

function singleLines(block: Pattern, lines: readonly Line[]): readonly Line[] {
  return lines.flatMap((line) => unindented(block, line)).flatMap((line) => withoutRanges(block, line));
}

/** A line whose node already has another value is kept as an unmatched one. */
function freeStep(place: Place, { step, words }: Match, line: Line): Step {
  const fits = (each: Step): boolean => {
    const { pattern } = each;
    const node = nodeOf(place, each, line.body);
    const present = place.nodes.get(nodeKey(node));
    if (present === undefined) return true;
    if (pattern.kind === "numbers") return each.value?.startsWith("add ") === true;
    return (
      (!pattern.isOrdered || pattern.name !== UNMATCHED) &&
      bodyOf(present) === line.body &&
      ownText({ pattern, node }) === ownText({ pattern, node: present })
    );
  };
  if (fits(step)) return step;
  let other = step.pattern.name === UNMATCHED ? step : (unmatchedStep(place.pattern, words, {}) ?? step);
  if (other !== step && step.pattern.value?.type === "secret") {
    const at = step.pattern.tokens.indexOf(step.pattern.value);
    other = { ...other, keys: [joinWords(words.slice(0, at))], value: joinWords(words.slice(at)) || undefined };
  }
  return fits(other) ? other : repeatedStep(place, other, line);
}

/** For each block and text, the count of each repetition by its secret and body. */
const repetitions = new WeakMap<Place["nodes"], Map<string, Map<string, number>>>();

/** Equal lines share a node, unless their order counts. */
function repeatedStep({ nodes }: Place, step: Step, { body }: Line): Step {
  const [text = ""] = step.keys;
  const texts = getOrCreate(repetitions, nodes, () => new Map<string, Map<string, number>>());
  const counts = getOrCreate(texts, text, () => new Map<string, number>());
  const content = JSON.stringify(step.pattern.isOrdered ? counts.size : [step.value, body]);
  const count = getOrCreate(counts, content, () => counts.size + 2);
  return { ...step, keys: [repeatedKey(text, count)] };
}

function merged({ nodes }: Place, node: DataNode): DataNode {
  const present = nodes.get(nodeKey(node));
  if (present === undefined) nodes.set(nodeKey(node), node);
  else for (const [key, child] of childrenIn(node)) (childrenIn(present) as Place["nodes"]).set(key, child);
  return present ?? node;
}

function inside(place: Place, pattern: Pattern, node: DataNode): Place {
  const trace = place.trace && { ...place.trace, above: [...place.trace.above, { pattern, node }] };
  return { ...place, ...contextIn(place, pattern, node), trace, nodes: childrenIn(node) as Place["nodes"] };
}

export function contextIn({ schema, identify }: Context, pattern: Pattern, node: DataNode): Context {
  return { schema, identify, pattern, schemas: "children" in node.schema ? node.schema.children : new Map() };
}

/** The node of one line, without the lines below it. */
export function nodeOf(context: Context, step: Step, body?: string): DataNode {
  const { schema, schemas } = context;
  const { pattern, value } = step;
  const keys = keysOf(context, step);
  const own = schemas.get(idOf(pattern.name));
  if (own?.kind === "leaf") return leafOf(schema, own, value ?? "");
  if (own?.kind !== "list" && own?.kind !== "container") throw new RangeError(`the module has no node ${pattern.name}`);
  const leaf = (name: string | undefined, text: string | undefined): readonly DataNode[] =>
    text === undefined ? [] : [leafOf(schema, own.children.get(idOf(name ?? "")), text)];
  const children = childrenOf(
    pattern.kind === "numbers"
      ? (readNumbers(value?.replace(/^add /u, "") ?? "") ?? []).flatMap((each) => leaf(NUMBER, String(each)))
      : [...leaf(valueLeaf(step), value), ...leaf(BODY, body)],
  );
  if (own.kind === "container") return { kind: "container", schema: own, children };
  return {
    kind: "entry",
    schema: own,
    keys: own.keys.map((key, at) => valueOf(schema, key, keys[at] ?? "")),
    children,
  };
}

function valueLeaf({ pattern: { secrets, value: slot }, keys: [text = ""], value = "" }: Step): string | undefined {
  if (secrets === undefined || value === "") return slot?.name;
  return isOpaque(secrets, `${withoutCount(text)} ${value}`.trimStart()) ? OPAQUE : slot?.name;
}

/** A step from a path has its identity already. */
function keysOf({ schema, identify }: Context, { pattern, keys, value }: Step): readonly string[] {
  const last = pattern.keys.length - 1;
  if (!isIdentified(pattern) || value === undefined || keys[last]) return keys;
  return [...keys.slice(0, last), identify?.(value) ?? localIdentity(schema, value)];
}

function leafOf(schema: Schema, leaf: DataSchemaNode | undefined, text: string): DataNode {
  if (leaf?.kind === "leaf") return { kind: "leaf", schema: leaf, value: valueOf(schema, leaf, text), origin: "set" };
  if (leaf?.kind === "leaf-list") return { kind: "leaf-list-entry", schema: leaf, value: valueOf(schema, leaf, text) };
  throw new RangeError("the module does not match its dialect");
}

/** The matcher has checked the type, except for the missing value of a negated line. */
function valueOf(schema: Schema, { type }: LeafSchema | LeafListSchema, text: string): Value {
  const read = parseValue(type, text, { schema, form: { kind: "json", module: CLI_MODULE } });
  return read.kind === "ok" ? read.value : { kind: "plain", type: "string", text };
}
