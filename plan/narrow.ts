/**
 * A drift plan that looks at some paths only. One side gives way and becomes like the other just there; but a part of a
 * configuration rarely stands alone. So the paths are closed over what they cannot do without, and each thing that comes
 * along is a finding with its reason: a person who asked for one leaf signs no more than that leaf needs.
 *
 * It works on trees, in both directions alike: the result is a whole configuration, which is compared and validated like
 * any other. That a part of an entry comes, and not all of it, is meant: what else differs there was not asked for.
 */
import { compareText } from "../model/compare-text.ts";
import { isParentSchema } from "../model/schema.ts";
import { type InstancePath, formatInstancePath, listPath } from "../model/path.ts";
import {
  type DataNode,
  type DataTree,
  type ParentNode,
  NO_CHILDREN,
  childrenAt,
  findNode,
  hasChildren,
  instancesOf,
  isUserOrdered,
  nodeKey,
  segmentOf,
  walkNode,
} from "../model/tree.ts";
import { type Finding, sortFindings } from "./finding.ts";
import { type Operation, pathsOf } from "./operation.ts";
import { PathIndex } from "../model/paths/path-index.ts";
import { type OperationReferences, ReferenceReader } from "./order/references.ts";
import type { SoftReference } from "./order/schema-references.ts";
import { schemaAlong } from "./schema-along.ts";
import { type ActiveCases, activeCases, isSet, setSubtree } from "./compare/set-content.ts";
import { isDemanded, smallestNode } from "./compare/smallest-node.ts";
import { TreeDraft } from "./compare/tree-draft.ts";
import { appendTo, getOrCreate } from "../model/grouped.ts";

export interface NarrowRequest {
  /** The side that gives way. */
  readonly from: DataTree;
  /** The side that it becomes like. Of the same schema. */
  readonly to: DataTree;
  /** Where the two differ: the operations of a comparison, whichever of the two it called desired. */
  readonly differences: readonly Operation[];
  /** Nothing else is looked at. A list stands for all its entries, a key for its entry; without any path all is taken. */
  readonly paths: readonly InstancePath[];
  readonly softReferences?: readonly SoftReference[];
}

export interface Narrowed {
  /** `from` with what the paths ask for, and what that needs, as `to` has it. */
  readonly tree: DataTree;
  /** What came along, each with its reason (`taken-along`). */
  readonly findings: readonly Finding[];
}

/**
 * Guarantees: at and below the paths the result has what `to` has; it differs from `from` nowhere else than at, above or
 * below a path of a finding, or in the order of a list that one names; it has no reference without target that neither
 * side has. References are followed by the names of things, so of two things with one name both may come. The same trees,
 * however they were read, give the same result. Linear in the trees and n log n in the differences.
 */
export function narrow(request: NarrowRequest): Narrowed {
  return new Narrowing(request).run();
}

/**
 * What a path stands for in any of the trees, which are of one schema: itself, all entries of a list that it names whole,
 * the entry of a key. None: nothing is there.
 */
export function instancesAt(path: InstancePath, trees: readonly DataTree[]): readonly InstancePath[] {
  const [tree] = trees;
  const last = path.at(-1);
  if (tree === undefined || last === undefined) return [path];
  const schema = schemaAlong(tree.schema, path).at(-1);
  const above = path.slice(0, -1);
  if (schema?.kind === "leaf" && schema.isKey) return instancesAt(above, trees);
  if ((schema?.kind !== "list" && schema?.kind !== "leaf-list") || last.kind !== "node")
    return stands(path, trees) ? [path] : [];
  const found = new Map<string, InstancePath>();
  for (const each of trees) {
    for (const entry of instancesOf(childrenAt(each, above), schema))
      found.set(nodeKey(entry), [...above, segmentOf(entry)]);
  }
  return [...found.values()];
}

function stands(path: InstancePath, trees: readonly DataTree[]): boolean {
  return trees.some((tree) => findNode(tree, path) !== undefined);
}

type Reason = Extract<Finding, { readonly kind: "taken-along" }>["reason"];

/** What the two sides have at one parent with choices. */
interface Level {
  readonly from: ActiveCases;
  readonly to: ActiveCases;
  /** Choices that were taken as a whole already. */
  readonly switched: Set<string>;
}

class Narrowing {
  readonly #from: DataTree;
  readonly #to: DataTree;
  /** The paths of the request, by themselves. */
  readonly #paths = new PathIndex<InstancePath>();
  readonly #limits: "all" | "paths";
  readonly #draft: TreeDraft;
  readonly #reader: ReferenceReader;
  readonly #findings: Finding[] = [];
  /** Nodes that differ, and entries that stand at another place of their list; by path, so that the order of reading leaves no trace. */
  readonly #differing: readonly InstancePath[];
  readonly #moved: readonly InstancePath[];
  /** What is taken whole, asked for or not. */
  readonly #taken = new PathIndex<"taken">();
  readonly #queue: InstancePath[] = [];
  readonly #levels = new Map<string, Level>();
  /** An entry that was put into or moved in each user-ordered list, by the list. */
  readonly #touchedLists = new Map<string, InstancePath>();
  #references: References | undefined;

  constructor({ from, to, differences, paths, softReferences }: NarrowRequest) {
    this.#from = from;
    this.#to = to;
    this.#limits = paths.length === 0 ? "all" : "paths";
    for (const path of paths) {
      for (const each of new Set([path, ...instancesAt(path, [from, to])])) this.#paths.add(each, each);
    }
    this.#draft = new TreeDraft(from);
    this.#reader = new ReferenceReader(from, softReferences);
    this.#moved = sortPaths(differences.flatMap((each) => (each.op === "move" ? [each.path] : [])));
    this.#differing = sortPaths(differences.filter(({ op }) => op !== "move").flatMap(pathsOf));
  }

  run(): Narrowed {
    for (const path of this.#moved) if (this.#isAsked(path)) this.#touchList(path);
    for (const path of this.#askedNodes()) {
      this.#taken.add(path, "taken");
      this.#queue.push(path);
    }
    // It grows while it is worked off.
    for (const path of this.#queue) this.#take(path);
    this.#arrange();
    return { tree: this.#draft.tree(), findings: sortFindings(this.#findings) };
  }

  #isAsked(path: InstancePath): boolean {
    return this.#limits === "all" || this.#paths.atOrAbove(path).length > 0;
  }

  /** What differs and is asked for: whole nodes, and of larger ones the part that a path names. */
  #askedNodes(): readonly InstancePath[] {
    const isThere = (path: InstancePath): boolean => stands(path, [this.#from, this.#to]);
    return this.#differing.flatMap((path) =>
      this.#isAsked(path) ? [path] : sortPaths(this.#paths.below(path).filter(isThere)),
    );
  }

  /** Makes the draft like `to` at this path and below. */
  #take(path: InstancePath): void {
    if (this.#taken.atOrAbove(path.slice(0, -1)).length > 0 || this.#takeSwitchedChoice(path)) return;
    const wanted = findNode(this.#to, path);
    const next = wanted === undefined || !isSet(wanted) ? undefined : setSubtree(wanted);
    const now = this.#draft.node(path);
    if (next !== undefined) this.#put(path, next);
    else if (now !== undefined) this.#drop(path, now);
  }

  #put(path: InstancePath, next: DataNode): void {
    const now = this.#draft.node(path);
    const made: (readonly [InstancePath, ParentNode])[] = [];
    const makeAncestor = (above: InstancePath): ParentNode => {
      const model = findNode(this.#to, above);
      if (model === undefined || !hasChildren(model))
        throw new RangeError(`${formatInstancePath(above)} exists in neither configuration`);
      if (model.kind === "container" && !model.schema.presence) return { ...model, children: new Map() };
      const ancestor = smallestNode(model);
      made.push([above, ancestor]);
      return ancestor;
    };
    this.#draft.put(path, next, { makeAncestor });
    for (const [above, ancestor] of made) {
      this.#note(above, "ancestor", path);
      this.#touchList(above);
      this.#takeReferenced(above, ancestor);
    }
    if (now === undefined) this.#touchList(path);
    else this.#takeReferrers(path, now, next);
    this.#takeReferenced(path, next);
  }

  #drop(path: InstancePath, now: DataNode): void {
    const holder = this.#holderThatGoes(path, now);
    if (holder !== undefined) {
      this.#along(holder, "demanding", path);
      return;
    }
    this.#draft.remove(path);
    this.#takeReferrers(path, now, undefined);
  }

  /** The entry or presence container that `to` lacks and that cannot stand without this node. */
  #holderThatGoes(path: InstancePath, node: DataNode): InstancePath | undefined {
    let held = node;
    for (let depth = path.length - 1; depth > 0; depth -= 1) {
      const above = path.slice(0, depth);
      // The schema first: to look at a holder whose entries go one by one costs as much as all of them each time.
      const schema = schemaAlong(this.#from.schema, above).at(-1);
      if (schema === undefined || !isParentSchema(schema) || !isDemanded(held, schema.choices)) return undefined;
      const holder = this.#draft.node(above);
      if (holder === undefined || !hasChildren(holder)) return undefined;
      if (held.kind === "entry" || held.kind === "leaf-list-entry") {
        if (instancesOf(holder.children, held.schema).length > held.schema.minElements) return undefined;
      }
      const standsAlone = holder.kind === "entry" || holder.schema.presence;
      if (standsAlone) return findNode(this.#to, above) === undefined ? above : undefined;
      held = holder;
    }
    return undefined;
  }

  /** A choice that `to` gives another case goes as a whole: half a case is nobody's wish. False: there is none, or it is done. */
  #takeSwitchedChoice(path: InstancePath): boolean {
    for (const [depth, schema] of schemaAlong(this.#from.schema, path).entries()) {
      if (schema.cases.length === 0) continue;
      const above = path.slice(0, depth);
      const level = this.#levelOf(above);
      const switched = schema.cases.find(
        ({ choice }) => level.to.has(choice) && level.to.get(choice) !== level.from.get(choice),
      );
      if (switched === undefined || level.switched.has(switched.choice)) continue;
      level.switched.add(switched.choice);
      // What goes comes first: the first node of the new case takes the old one away, and then nobody sees what it was.
      const members = [this.#from, this.#to].flatMap((tree) =>
        [...childrenAt(tree, above).values()].filter(
          (node) => isSet(node) && node.schema.cases.some(({ choice }) => choice === switched.choice),
        ),
      );
      for (const member of members) {
        const each = [...above, segmentOf(member)];
        this.#mark(each, "case", path);
        this.#take(each);
      }
      return true;
    }
    return false;
  }

  #levelOf(parent: InstancePath): Level {
    const text = formatInstancePath(parent);
    return getOrCreate(this.#levels, text, () => {
      const cases = (tree: DataTree): ActiveCases => activeCases(childrenAt(tree, parent));
      return { from: cases(this.#from), to: cases(this.#to), switched: new Set() };
    });
  }

  /** What this brings may refer to something that only `to` has. */
  #takeReferenced(path: InstancePath, brought: DataNode): void {
    if (this.#limits === "all") return;
    const { made } = this.#referencesOnce();
    for (const each of walkNode(path, brought)) {
      for (const thing of readNode(this.#reader, each).pointsAt) {
        for (const target of made.get(thing) ?? []) this.#provide(target, each.path);
      }
    }
  }

  /** An entry is there with what it cannot do without; a value is there as it is. */
  #provide(path: InstancePath, cause: InstancePath): void {
    const wanted = findNode(this.#to, path);
    if (wanted === undefined || this.#taken.atOrAbove(path).length > 0) return;
    if (!hasChildren(wanted) || (wanted.kind === "container" && !wanted.schema.presence)) {
      this.#along(path, "referenced", cause);
    } else if (this.#draft.node(path) === undefined) {
      this.#note(path, "referenced", cause);
      this.#put(path, smallestNode(wanted));
    }
  }

  /** What this takes away may be referred to by something that `to` has no more, or has with another value. */
  #takeReferrers(path: InstancePath, before: DataNode, after: DataNode | undefined): void {
    if (this.#limits === "all") return;
    const { released } = this.#referencesOnce();
    const thingsOf = (node: DataNode): readonly string[] =>
      [...walkNode(path, node)].flatMap((each) => [...readNode(this.#reader, each).makes]);
    const stays = new Set(after === undefined ? [] : thingsOf(after));
    for (const thing of thingsOf(before)) {
      if (stays.has(thing)) continue;
      for (const referrer of released.get(thing) ?? []) this.#along(referrer, "referrer", path);
    }
  }

  #referencesOnce(): References {
    this.#references ??= referencesOf(this.#reader, this.#differing, { from: this.#from, to: this.#to });
    return this.#references;
  }

  /** Takes one more node whole, unless it comes anyway. */
  #along(path: InstancePath, reason: Reason, cause: InstancePath): void {
    if (this.#mark(path, reason, cause)) this.#queue.push(path);
  }

  /** Says that one more node comes whole; false: that was known. */
  #mark(path: InstancePath, reason: Reason, cause: InstancePath): boolean {
    if (this.#taken.atOrAbove(path).length > 0) return false;
    if (!this.#isAsked(path)) this.#note(path, reason, cause);
    this.#taken.add(path, "taken");
    return true;
  }

  #note(path: InstancePath, reason: Reason, cause: InstancePath): void {
    this.#findings.push({
      kind: "taken-along",
      path: formatInstancePath(path),
      reason,
      for: formatInstancePath(cause),
    });
  }

  #touchList(entry: InstancePath): void {
    const schema = schemaAlong(this.#from.schema, entry).at(-1);
    if (schema === undefined || !isUserOrdered(schema)) return;
    const list = formatInstancePath(listPath(entry));
    if (!this.#touchedLists.has(list)) this.#touchedLists.set(list, entry);
  }

  /** The entries that are there, in the order of `to`: order is one value, so whoever takes a place may move others. */
  #arrange(): void {
    const disordered = new Set(this.#moved.map((path) => formatInstancePath(listPath(path))));
    for (const [text, entry] of this.#touchedLists) {
      const schema = schemaAlong(this.#from.schema, entry).at(-1);
      if (schema?.kind !== "list" && schema?.kind !== "leaf-list") continue;
      const list = listPath(entry);
      if (disordered.has(text) && !this.#isAsked(list)) this.#note(list, "user-order", entry);
      this.#draft.arrange(list, instancesOf(childrenAt(this.#to, entry.slice(0, -1)), schema).map(nodeKey));
    }
  }
}

/** Who has which things among the nodes that differ: names of things as `ReferenceReader` gives them. */
interface References {
  /** Nodes of `to` by what they are. */
  readonly made: ReadonlyMap<string, readonly InstancePath[]>;
  /** Nodes of `from` by what they point at. */
  readonly released: ReadonlyMap<string, readonly InstancePath[]>;
}

function referencesOf(
  reader: ReferenceReader,
  differing: readonly InstancePath[],
  { from, to }: Pick<NarrowRequest, "from" | "to">,
): References {
  const made = new Map<string, InstancePath[]>();
  const released = new Map<string, InstancePath[]>();
  const add = (index: Map<string, InstancePath[]>, things: Iterable<string>, path: InstancePath): void => {
    for (const thing of things) appendTo(index, thing, path);
  };
  for (const path of differing) {
    const next = findNode(to, path);
    for (const each of next === undefined ? [] : walkNode(path, next))
      add(made, readNode(reader, each).makes, each.path);
    const before = findNode(from, path);
    for (const each of before === undefined ? [] : walkNode(path, before))
      add(released, readNode(reader, each).pointsAt, each.path);
  }
  return { made, released };
}

/** What a node is called and what it points at by its own values, as if it came alone. */
function readNode(
  reader: ReferenceReader,
  { path, node }: { readonly path: InstancePath; readonly node: DataNode },
): OperationReferences {
  const after = hasChildren(node) ? { ...node, children: NO_CHILDREN } : node;
  return reader.read({ op: "create", path, after, implied: [], causes: [], impact: "ordinary" });
}

function sortPaths(paths: readonly InstancePath[]): readonly InstancePath[] {
  return paths
    .map((path) => ({ path, text: formatInstancePath(path) }))
    .sort((a, b) => compareText(a.text, b.text))
    .map(({ path }) => path);
}
