/**
 * A query keeps its answer when the profile gains patterns. The lines are read again without those:
 *
 *     /interface/line[text='ip pim']    finds that line, whether or not it has a pattern
 *     /interface/line                   finds the lines that have no pattern in the device's first dialect
 *     /router-ospf/redistribute         also finds the lines that a newer, more specific pattern has taken
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Pattern, UNMATCHED } from "../../codec/cli/pattern.ts";
import { rereadTree } from "../../codec/cli/reread/reread-tree.ts";
import { rivalPatterns } from "../../codec/cli/reread/rival-patterns.ts";
import { itemsOf, treeInSteps } from "../../codec/items.ts";
import type { DesiredItem, Item } from "../../model/item.ts";
import type { PathPattern } from "../../model/paths/path-pattern.ts";
import type { Steps } from "../../model/steps.ts";
import { patternPath } from "../../services/dialects/text-paths.ts";
import type { Answer, Gap, NodeReader, QueryModel, QueryNode } from "./subject.ts";

const UNFIT: Gap = { reason: "not-evaluated", message: "the configuration does not fit its dialect" };

/** `readsLines`: an expression reads the member `line` of the nodes at the path. */
export function withTextLines(
  reader: NodeReader,
  path: PathPattern,
  model: QueryModel,
  readsLines: boolean,
): NodeReader {
  const { schema, firstSchema } = model;
  const dialect = dialectOf(schema);
  if (dialect === undefined) return reader;
  const first = firstSchema && dialectOf(firstSchema)?.root;
  const step = path.find(({ name }) => name === UNMATCHED);
  const needsFirst = first !== undefined && (readsLines || step !== undefined);
  const readsText = needsFirst || step?.kind === "entry";
  const shown = readsText ? withoutPatterns(dialect.root, first, path) : dialect.root;
  const root = withoutRivals(shown, first, path);
  if (root === dialect.root) return reader;
  const view = { schema, dialect: { ...dialect, root } };
  return {
    shape: reader.shape,
    patterns: [path],
    schemaPaths: "all",
    *read(data): Steps<Answer> {
      const stored = new Map(Array.from(data.items.values(), (each) => [each.item.path, each]));
      const tree = yield* treeInSteps(
        schema,
        Array.from(stored.values(), ({ item }) => item),
      );
      if (tree.kind === "error") return { nodes: [], gaps: [UNFIT] };
      const items = joined(stored, itemsOf(rereadTree(tree.value.roots, dialect, view)));
      const { nodes, gaps } = yield* reader.read({ ...data, items });
      const asStored = (node: QueryNode): QueryNode => {
        if (!readsText && node.subtrees.every((text) => stored.has(text))) return node;
        const subtrees = node.subtrees.map((text) => (stored.has(text) ? text : patternPath(schema, text)));
        return { ...node, subtrees, schemaPaths: "all", since: undefined };
      };
      return { nodes: nodes.map(asStored), gaps };
    },
  };
}

/** The stored nodes, and the lines that were read in addition. */
function joined(stored: ReadonlyMap<string, DesiredItem>, reread: readonly Item[]): ReadonlyMap<string, DesiredItem> {
  const items = new Map(stored);
  for (const item of reread)
    if (item.kind === "order" || !stored.has(item.path))
      items.set(item.path, { item, setBy: { kind: "import" }, since: 0, retained: false });
  return items;
}

/** Leaves out the newer patterns that take lines from a step of the path. Returns `block` itself if there are none. */
function withoutRivals(block: Pattern, first: Pattern | undefined, [step, ...below]: PathPattern): Pattern {
  const child = step && block.children.get(step.name);
  if (child === undefined) return block;
  const rivals = rivalPatterns(block, first, child.name);
  const inner = withoutRivals(child, first?.children.get(child.name), below);
  if (rivals.length === 0 && inner === child) return block;
  const children = new Map(block.children).set(child.name, inner);
  for (const name of rivals) children.delete(name);
  return { ...block, children };
}

/** Leaves out the newer patterns at and below the end of the path. `first` is the same block in the first dialect. */
function withoutPatterns(block: Pattern, first: Pattern | undefined, [step, ...below]: PathPattern): Pattern {
  const isOnTheWay = step !== undefined && step.name !== UNMATCHED;
  const children = [...block.children].flatMap(([name, child]) => {
    if (name === UNMATCHED || (isOnTheWay && name !== step.name)) return [[name, child] as const];
    const isLeftOut = !isOnTheWay && (step?.kind === "entry" || first?.children.has(name) === false);
    return isLeftOut
      ? []
      : [[name, withoutPatterns(child, first?.children.get(name), isOnTheWay ? below : [])] as const];
  });
  return { ...block, children: new Map(children) };
}
