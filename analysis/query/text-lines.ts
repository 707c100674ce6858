/**
 * A query of `line` keeps its answer when the profile gains patterns. The lines are read again without those:
 *
 *     /interface/line[text='ip pim']    finds that line, whether or not it has a pattern
 *     /interface/line                   finds the lines that have no pattern in the device's first dialect
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { type Pattern, UNMATCHED } from "../../codec/cli/pattern.ts";
import { rereadTree } from "../../codec/cli/reread/reread-tree.ts";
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
  const step = path.find(({ name }) => name === UNMATCHED);
  const needsFirst = firstSchema !== undefined && (readsLines || step !== undefined);
  if (dialect === undefined || !(needsFirst || step?.kind === "entry")) return reader;
  const root = withoutPatterns(dialect.root, firstSchema && dialectOf(firstSchema)?.root, path);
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
        const subtrees = node.subtrees.map((text) => (stored.has(text) ? text : patternPath(schema, text)));
        return { ...node, subtrees, schemaPaths: "all", since: undefined };
      };
      return { nodes: nodes.map(asStored), gaps };
    },
  };
}

/** The stored nodes, and the unmatched lines that were read in addition. */
function joined(stored: ReadonlyMap<string, DesiredItem>, reread: readonly Item[]): ReadonlyMap<string, DesiredItem> {
  const items = new Map(stored);
  for (const item of reread)
    if (item.kind === "order" || !stored.has(item.path))
      items.set(item.path, { item, setBy: { kind: "import" }, since: 0, retained: false });
  return items;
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
