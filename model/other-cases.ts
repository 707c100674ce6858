/** The nodes that cannot exist beside a path, because they are in other cases of its choices. */
import { type InstancePath, formatInstancePath } from "./path.ts";
import { type DataSchemaNode, type ParentSchemaNode, type Schema, childSchemas, isParentSchema } from "./schema.ts";

export interface ChosenCases {
  /** The choices between two levels of a path, each with the place where it is made. */
  readonly choices: readonly string[];
  /** Paths of the nodes (lists and leaf-lists whole) in other cases of these choices. */
  readonly others: () => readonly string[];
}

/** At each level of the path at which there is a choice. */
export function otherCases(schema: Schema, path: InstancePath): readonly ChosenCases[] {
  const found: ChosenCases[] = [];
  let parent: ParentSchemaNode | undefined;
  for (const [index, segment] of path.entries()) {
    const siblings = childSchemas(schema, parent);
    const node = siblings.get(`${segment.module}:${segment.name}`);
    if (node === undefined) break;
    if (node.cases.length > 0) {
      const above = path.slice(0, index);
      found.push({
        choices: node.cases.map(({ choice }) => `${formatInstancePath(above)} ${choice}`),
        others: () =>
          [...siblings.values()]
            .filter((sibling) => inOtherCase(node, sibling))
            .map(({ module, name }) => formatInstancePath([...above, { kind: "node", module, name }])),
      });
    }
    parent = isParentSchema(node) ? node : undefined;
  }
  return found;
}

function inOtherCase(node: DataSchemaNode, sibling: DataSchemaNode): boolean {
  return node.cases.some((mine) =>
    sibling.cases.some((theirs) => theirs.choice === mine.choice && theirs.case !== mine.case),
  );
}
