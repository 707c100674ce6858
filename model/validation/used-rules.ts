/** At least the rules that validating a configuration evaluates, found without unpacking it. They are few of a vendor's rules. */
import { getOrCreate } from "../grouped.ts";
import type { DataSchemaNode } from "../schema.ts";
import { type Children, type DataTree, hasChildren, packedOf } from "../tree.ts";
import { type LevelRules, type NodeRules, rulesOf } from "./schema-rules.ts";

const occurring = new WeakMap<Children, ReadonlySet<DataSchemaNode>>();

export function usedRules({ schema, roots }: DataTree): ReadonlySet<NodeRules> {
  const present = getOrCreate(occurring, roots, () => schemasIn(roots, new Set()));
  const used = new Set<NodeRules>();
  const addLevel = (level: LevelRules): void => {
    const instances = [...level.nodes.values()].filter((rules) => !rules.quiet && present.has(rules.schema));
    for (const rules of level.counted) used.add(rules);
    for (const rules of new Set([...instances, ...level.absent])) {
      used.add(rules);
      for (const key of rules.keys) used.add(key.rules);
      if (rules.level !== undefined) addLevel(rules.level);
    }
  };
  addLevel(rulesOf(schema, "config"));
  return used;
}

function schemasIn(children: Children, into: Set<DataSchemaNode>): ReadonlySet<DataSchemaNode> {
  // Neighbouring entries share this set.
  let previous: ReadonlySet<DataSchemaNode> | undefined;
  for (const node of children.values()) {
    into.add(node.schema);
    const below = packedOf(node)?.schemas;
    if (below === undefined && hasChildren(node)) schemasIn(node.children, into);
    else if (below !== previous) for (const each of below ?? []) into.add(each);
    previous = below;
  }
  return into;
}
