/** Where two configurations differ, as far as a constraint could notice. */
import { haveSameText } from "../packed-entries.ts";
import type { DataSchemaNode } from "../schema.ts";
import { type Children, type DataNode, hasChildren, nodeKey } from "../tree.ts";
import { valuesEqual } from "../value.ts";
import { appendTo } from "../grouped.ts";

export class TreeDifference {
  /** Of changed values, of the roots of added and removed subtrees, and of lists in another order. */
  readonly schemas = new Set<DataSchemaNode>();
  /** The nodes of `after` that are new, with everything below them. */
  readonly added = new Set<DataNode>();
  /** The nodes of `before` that are gone or have another value. */
  readonly removed: DataNode[] = [];
  /** The nodes of `after` with a difference below them. */
  readonly above = new Set<DataNode>();
  #count = 0;

  constructor(before: Children, after: Children) {
    this.#compare(before, after);
  }

  #note(schema: DataSchemaNode): void {
    this.schemas.add(schema);
    this.#count += 1;
  }

  #compare(before: Children, after: Children): void {
    if (before === after) return;
    const inOrder = before.values();
    let isSameOrder = before.size === after.size;
    for (const node of after.values()) {
      const atSamePlace = inOrder.next().value;
      if (atSamePlace === node) continue;
      const old = before.get(nodeKey(node));
      isSameOrder &&= old === atSamePlace;
      if (old === node || haveSameText(node, old)) continue;
      if (old === undefined || !hasSameValue(old, node)) {
        this.#note(node.schema);
        this.added.add(node);
        if (old !== undefined) this.removed.push(old);
      } else if (hasChildren(old) && hasChildren(node)) {
        const count = this.#count;
        this.#compare(old.children, node.children);
        if (this.#count > count) this.above.add(node);
      }
    }
    if (!isSameOrder) this.#compareMembers(before, after);
  }

  #compareMembers(before: Children, after: Children): void {
    for (const [key, node] of before) if (!after.has(key)) this.removed.push(node);
    const keysOf = (children: Children): Map<DataSchemaNode, string[]> => {
      const keys = new Map<DataSchemaNode, string[]>();
      for (const [key, { schema }] of children) appendTo(keys, schema, key);
      return keys;
    };
    const now = keysOf(after);
    for (const [schema, keys] of keysOf(before)) {
      const others = now.get(schema);
      if (keys.some((key, at) => key !== others?.[at])) this.#note(schema);
    }
  }
}

function hasSameValue(a: DataNode, b: DataNode): boolean {
  switch (a.kind) {
    case "container":
      return true;
    case "entry":
      return b.kind === a.kind && a.keys.every(({ type }, at) => type === b.keys[at]?.type);
    case "leaf":
      return b.kind === a.kind && a.origin === b.origin && valuesEqual(a.value, b.value);
    case "leaf-list-entry":
      return b.kind === a.kind && valuesEqual(a.value, b.value);
    case "anydata":
      return b.kind === a.kind && a.content === b.content;
  }
}
