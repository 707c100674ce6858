/** Walks a data tree by local names, without the mappings' `ConfigNode`. */
import { type Children, type DataNode, type DataTree, hasChildren, pathText } from "../../../../model/tree.ts";

export class NativeNode {
  readonly name: string;
  /** The keys of an entry, or the value of a leaf. Identities come without their module. */
  readonly values: readonly string[];
  readonly #children: Children;

  private constructor(name: string, values: readonly string[], children: Children) {
    this.name = name;
    this.values = values;
    this.#children = children;
  }

  static of(tree: DataTree): NativeNode {
    return new NativeNode("", [], tree.roots);
  }

  static #wrap(node: DataNode): NativeNode {
    const values = node.kind === "entry" ? node.keys : "value" in node ? [node.value] : [];
    return new NativeNode(
      node.schema.name,
      values.map((each) => (each.type === "identityref" ? pathText(each).replace(/^.*:/u, "") : pathText(each))),
      hasChildren(node) ? node.children : new Map(),
    );
  }

  get key(): string {
    return this.values[0] ?? "";
  }

  get children(): NativeNode[] {
    return [...this.#children.values()].map((each) => NativeNode.#wrap(each));
  }

  /** In document order. A step may give alternatives, as `a|b`. */
  all(path: string): NativeNode[] {
    return path
      .split("/")
      .reduce<NativeNode[]>(
        (nodes, step) => nodes.flatMap((node) => node.children.filter(({ name }) => step.split("|").includes(name))),
        [this],
      );
  }

  /** The first node whose values begin with `keys`. */
  one(path: string, ...keys: readonly string[]): NativeNode | undefined {
    return this.all(path).find(({ values }) =>
      keys.every((key, index) => key.toLowerCase() === values[index]?.toLowerCase()),
    );
  }

  has(path: string): boolean {
    return this.one(path) !== undefined;
  }

  text(path: string): string | undefined {
    return this.one(path)?.key;
  }

  texts(path: string): string[] {
    return this.all(path).map(({ key }) => key);
  }

  number(path: string): number | undefined {
    const text = this.text(path);
    return text === undefined ? undefined : Number(text);
  }

  /** An evaluator must fail on a setting that it does not know, instead of ignoring it. */
  expectOnly(known: RegExp, prefix = ""): this {
    for (const child of this.children) {
      const path = prefix + child.name;
      if (known.test(path)) continue;
      if (child.#children.size === 0) throw new Error(`the evaluator does not know ${path}`);
      child.expectOnly(known, `${path}/`);
    }
    return this;
  }
}

export function required(node: NativeNode | undefined, label: string): NativeNode {
  if (node === undefined) throw new Error(`${label} is not configured`);
  return node;
}

/** The most specific level that has the path. */
export function nearest(levels: readonly (NativeNode | undefined)[], path: string): NativeNode | undefined {
  return levels.find((level) => level?.has(path));
}
