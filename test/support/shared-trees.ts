/** The two extremes of sharing. No result may depend on which one a reader chose. */
import { getOrCreate } from "../../model/grouped.ts";
import { type Children, type DataNode, type DataTree, hasChildren } from "../../model/tree.ts";

/** Equal nodes and equal maps of children are one object, within and across the trees. */
export function fullyShared(...trees: readonly DataTree[]): readonly DataTree[] {
  const known = new Map<string, object>();
  const textOf = (item: object): string =>
    JSON.stringify(item, (key, value) => {
      if (key === "schema") return value.schemaPath;
      return value instanceof Map ? [...value] : value;
    });
  return trees.map(({ schema, roots }) => ({
    schema,
    roots: rebuilt(roots, (item) => getOrCreate(known, textOf(item), () => item)),
  }));
}

/** Every node is an object of its own. */
export function unshared(...trees: readonly DataTree[]): readonly DataTree[] {
  return trees.map(({ schema, roots }) => ({ schema, roots: rebuilt(roots, (item) => item) }));
}

function rebuilt(children: Children, choose: <T extends object>(copy: T) => T): Children {
  const copyOf = (node: DataNode): DataNode =>
    hasChildren(node) ? { ...node, children: rebuilt(node.children, choose) } : { ...node };
  return choose(new Map([...children].map(([key, node]) => [key, choose(copyOf(node))])));
}
