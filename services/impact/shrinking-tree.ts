/** A device's configuration from which nodes are taken away, and the references that each loss breaks. */
import { treeFromItems } from "../../codec/items.ts";
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import {
  formatInstancePath,
  formatSegment,
  listPathText,
  localName,
  parentPathText,
  subtreeRoots,
} from "../../model/path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, pathText, segmentOf } from "../../model/tree.ts";
import { type ValidationFinding, validateTree } from "../../model/validation/validate-tree.ts";
import { leafInstances } from "../../plan/order/leaf-instances.ts";
import { SchemaReferences, type SoftReference, type ValueSchema } from "../../plan/order/schema-references.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import type { Referrers } from "../ownership/checks/referrers.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { ReferenceReason } from "./impact-step.ts";

export interface BrokenReference {
  readonly path: string;
  readonly reason: ReferenceReason;
  /** At or below one of the removed paths; unknown for a condition or a default value. */
  readonly target?: string | undefined;
  readonly condition?: string | undefined;
}

type Removed = readonly (readonly [path: string, node: DataNode])[];

const REASONS: Readonly<Partial<Record<ValidationFinding["code"], ReferenceReason>>> = {
  "reference-missing": "leafref",
  "instance-missing": "instance-identifier",
  "when-false": "when",
  "must-false": "must",
};

/** A list key is no node of its own: it stands for its entry. */
export function entryOfKey(path: string): string {
  const [parent = "", last = ""] = pathSegments(path).slice(-2);
  return stepOf(parent).keys.some(([name]) => name === localName(last)) ? parentPathText(path) : path;
}

export class ShrinkingTree {
  /** The expressions that the validator could not evaluate. */
  readonly notEvaluated = new Set<string>();
  readonly #base: DeviceDraft;
  readonly #referrers: Referrers;
  readonly #soft: readonly SoftReference[];
  readonly #whole: DataTree;
  #tree: DataTree;
  /** Violations that exist without any loss, and those already reported. */
  #known: Set<string> | undefined;

  /** Needs an unchanged draft and its referrers. */
  constructor(base: DeviceDraft, referrers: Referrers, soft: readonly SoftReference[]) {
    const items = Array.from(base.base.items.values(), ({ item }) => item);
    const tree = treeFromItems(base.schema, items);
    if (tree.kind === "error") throw new RangeError(`desired state of ${base.base.name} does not fit its modules`);
    this.#base = base;
    this.#referrers = referrers;
    this.#soft = soft;
    this.#tree = this.#whole = tree.value;
  }

  /** A path may name a whole list. */
  remove(paths: readonly string[]): readonly BrokenReference[] {
    const removed: [string, DataNode][] = [];
    const [roots, above] = [new Set(paths), new Set(paths.flatMap(subtreeRoots))];
    const kept = (children: Children, parent: string): Children => {
      const left = new Map(children);
      for (const [key, node] of children) {
        const path = childPath(parent, node);
        if (roots.has("/") || roots.has(path) || roots.has(listPathText(path))) {
          removed.push([path, node]);
          left.delete(key);
        } else if (hasChildren(node) && above.has(path)) {
          const rest = kept(node.children, path);
          if (rest.size === 0 && node.kind === "container" && !node.schema.presence) left.delete(key);
          else left.set(key, { ...node, children: rest });
        }
      }
      return left;
    };
    this.#tree = { ...this.#tree, roots: kept(this.#tree.roots, "") };
    return removed.length === 0 ? [] : [...this.#instances(roots), ...this.#violations(paths), ...this.#named(removed)];
  }

  /** The validator decides what is broken; `Referrers` says which lost node a leafref meant. */
  #violations(paths: readonly string[]): readonly BrokenReference[] {
    const findings = violations(this.#tree);
    for (const { code, message } of findings) if (code === "not-evaluated") this.notEvaluated.add(message);
    if (findings.length === 0) return [];
    const known = (this.#known ??= new Set(violations(this.#whole).map(findingKey)));
    const added = findings.filter((each) => !known.has(findingKey(each)));
    const targets = new Map<string, string>();
    if (added.some(({ code }) => code === "reference-missing"))
      for (const lost of paths.flatMap((path) => this.#base.subtree(path)))
        for (const from of this.#referrers.of(lost)) if (!targets.has(from)) targets.set(from, lost);
    return added.flatMap((finding): BrokenReference | [] => {
      known.add(findingKey(finding));
      const [reason, path] = [REASONS[finding.code], entryOfKey(finding.path)];
      if (reason === undefined) return [];
      if (reason === "must") return { path, reason, condition: finding.expected };
      if (reason !== "when") return { path, reason, target: targets.get(path) };
      // The validator names one entry for a whole list.
      return { path: listPathText(path), reason, condition: finding.expected?.replace(/^when /u, "") };
    });
  }

  #instances(roots: ReadonlySet<string>): readonly BrokenReference[] {
    const { schema } = this.#tree;
    const references = SchemaReferences.of(schema, this.#soft);
    return [...this.#tree.roots.values()]
      .map((node) => node.schema)
      .filter((root, index, all) => all[index - 1] !== root)
      .flatMap((root) => references.within(root).filter(({ instances }) => instances !== undefined))
      .flatMap(({ leaf }) => this.#valuesOf(leaf))
      .filter(({ text }) => text.startsWith("/") && this.#base.subtree(entryOfKey(text)).length > 0)
      .filter(({ text }) => subtreeRoots(text).some((root) => roots.has(root)))
      .map(({ path, text }) => ({ path, reason: "instance-identifier", target: text }));
  }

  /** Soft references and leafrefs with `require-instance false` to a value that no remaining node has. */
  #named(removed: Removed): readonly BrokenReference[] {
    const references = SchemaReferences.of(this.#tree.schema, this.#soft);
    const lost = new Map<ValueSchema, (readonly [text: string, path: string])[]>();
    const visit = (path: string, node: DataNode): void => {
      if (node.kind === "leaf" || node.kind === "leaf-list-entry")
        appendTo(lost, node.schema, [pathText(node.value), path]);
      if (node.kind === "entry")
        for (const [index, value] of node.keys.entries()) {
          const key = node.schema.keys[index];
          if (key !== undefined) appendTo(lost, key, [pathText(value), path]);
        }
      if (hasChildren(node)) for (const child of node.children.values()) visit(childPath(path, child), child);
    };
    for (const [path, node] of removed) visit(path, node);
    const gone = new Map<ValueSchema, ReadonlyMap<string, string>>();
    return [...lost].flatMap(([to, values]) =>
      references.to(to.schemaPath).flatMap(({ leaf, targets }) => {
        const isSoft = this.#soft.some((each) => each.from === leaf.schemaPath && each.to === to.schemaPath);
        if (!isSoft && targets.get(to.schemaPath) !== "free") return [];
        const byValue = getOrCreate(gone, to, () => {
          const left = new Set(this.#valuesOf(to).map(({ text }) => text));
          return new Map(values.filter(([text]) => !left.has(text)));
        });
        return this.#valuesOf(leaf).flatMap(({ path, text }): BrokenReference | [] =>
          byValue.has(text) ? { path, reason: isSoft ? "soft-reference" : "leafref", target: byValue.get(text) } : [],
        );
      }),
    );
  }

  #valuesOf(leaf: ValueSchema): readonly { readonly path: string; readonly text: string }[] {
    return [...leafInstances(this.#tree, leaf)]
      .map(({ path, text }) => ({ path: entryOfKey(formatInstancePath(path)), text }))
      .filter(({ path }) => this.#base.item(path) !== undefined);
  }
}

function childPath(parent: string, node: DataNode): string {
  return `${parent}/${formatSegment(segmentOf(node), node.schema.parent?.module)}`;
}

function violations(tree: DataTree): readonly ValidationFinding[] {
  return validateTree(tree, { limit: Infinity }).filter(({ code }) => code in REASONS || code === "not-evaluated");
}

function findingKey({ code, path, expected = "" }: ValidationFinding): string {
  return `${code} ${code === "when-false" ? listPathText(path) : path} ${expected}`;
}
