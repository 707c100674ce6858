/** A device's configuration from which nodes are taken away, and the references that each loss breaks. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { treeFromItems } from "../../codec/items.ts";
import {
  formatInstancePath,
  formatSegment,
  listPathText,
  localName,
  parentPathText,
  subtreeRoots,
} from "../../model/path.ts";
import { type Children, type DataNode, type DataTree, hasChildren, segmentOf } from "../../model/tree.ts";
import { type ValidationFinding, validateTree } from "../../model/validation/validate-tree.ts";
import { linesOf } from "../../plan/cli/access/session-guard.ts";
import { type PlacedLine, nestedText, pathOf } from "../../plan/cli/placed-lines.ts";
import type { Roles } from "../../plan/device/profile/cli-roles.ts";
import { leafInstances } from "../../plan/order/leaf-instances.ts";
import { SchemaReferences, type SoftReference, type ValueSchema } from "../../plan/order/schema-references.ts";
import { pathSegments, stepOf } from "../../model/paths/path-text.ts";
import { ConfigChange } from "../../resources/effects/config-change.ts";
import type { ModelFamily } from "../../resources/family.ts";
import type { Referrers } from "../../services/ownership/checks/referrers.ts";
import type { DeviceDraft } from "../../services/ownership/draft/device-draft.ts";
import { unknownUses } from "../../services/references/breakage.ts";
import { ReferenceIndex } from "../../services/references/reference-index.ts";
import type { ReferenceReason } from "./impact-step.ts";

/** What is known of a device's references beside its schema. */
export interface ImpactModel {
  readonly family?: ModelFamily | undefined;
  /** Undefined if the profile is not known. */
  readonly softReferences: readonly SoftReference[] | undefined;
  readonly roles?: Roles | undefined;
}

export interface BrokenReference {
  readonly path: string;
  readonly reason: ReferenceReason;
  /** At or below one of the removed paths; unknown for a condition or a default value. */
  readonly target?: string | undefined;
  readonly condition?: string | undefined;
  /** `path` is a resource that uses the target, and is not lost with it. */
  readonly stays?: true;
}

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
  /** Why more may break: expressions that could not be evaluated, and possible users that were not read. */
  readonly notEvaluated = new Set<string>();
  readonly #base: DeviceDraft;
  readonly #referrers: Referrers;
  readonly #soft: ImpactModel["softReferences"];
  readonly #whole: DataTree;
  readonly #index: ReferenceIndex;
  #tree: DataTree;
  #lines: ReadonlyMap<string, PlacedLine> | undefined;
  /** Violations that exist without any loss, and those already reported. */
  #known: Set<string> | undefined;

  /** Needs an unchanged draft and its referrers. */
  constructor(base: DeviceDraft, referrers: Referrers, { family, softReferences, roles }: ImpactModel) {
    const items = Array.from(base.base.items.values(), ({ item }) => item);
    const tree = treeFromItems(base.schema, items);
    if (tree.kind === "error") throw new RangeError(`desired state of ${base.base.name} does not fit its modules`);
    this.#base = base;
    this.#referrers = referrers;
    this.#soft = softReferences;
    this.#tree = this.#whole = tree.value;
    const resources = family && new ConfigChange(family, tree.value, tree.value).side("before");
    this.#index = new ReferenceIndex({ tree: tree.value, resources, softReferences, roles });
  }

  /** A path may name a whole list. */
  remove(paths: readonly string[]): readonly BrokenReference[] {
    const before = this.#tree;
    const removed: string[] = [];
    const [roots, above] = [new Set(paths), new Set(paths.flatMap(subtreeRoots))];
    const kept = (children: Children, parent: string): Children => {
      const left = new Map(children);
      for (const [key, node] of children) {
        const path = childPath(parent, node);
        if (roots.has("/") || roots.has(path) || roots.has(listPathText(path))) {
          removed.push(path);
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
    if (removed.length === 0) return [];
    const invalid = [...this.#instances(roots), ...this.#violations(paths)];
    const listed = new Set(invalid.map(({ path }) => path));
    return [...invalid, ...this.#named(before).filter(({ path }) => !listed.has(path))];
  }

  /** The line at or around a path of a CLI device, with its blocks. */
  lineAt(path: string | undefined): string | undefined {
    if (path === undefined || dialectOf(this.#whole.schema) === undefined) return undefined;
    const lines = (this.#lines ??= new Map(
      linesOf(this.#whole).map((line) => [formatInstancePath(pathOf(line)), line]),
    ));
    const line = lines.get(path) ?? lines.get(parentPathText(path));
    return line && nestedText(line);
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
      return { path: listPathText(path), reason, condition: finding.condition };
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

  /** The references that the validator does not check. */
  #named(before: DataTree): readonly BrokenReference[] {
    if (this.#tree.roots.size === 0) return [];
    const { references, unknown } = this.#index.brokenBy(this.#index.lossOf(before, this.#tree));
    for (const { message } of unknownUses(unknown)) this.notEvaluated.add(message);
    return references.map(({ from, to, kind, isWhole }) => ({
      path: formatInstancePath(from),
      reason: kind === "soft" ? "soft-reference" : "leafref",
      target: formatInstancePath(to),
      ...(isWhole && { stays: true }),
    }));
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
