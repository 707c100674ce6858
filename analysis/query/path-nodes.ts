/** The nodes of one device that a path selects. */
import { treeInSteps } from "../../codec/items.ts";
import { compareText } from "../../model/compare-text.ts";
import { appendTo } from "../../model/grouped.ts";
import type { Item } from "../../model/item.ts";
import { type PathSegment, formatSegment, parentPathText, schemaPathOf } from "../../model/path.ts";
import type { PatternStep } from "../../model/paths/path-pattern.ts";
import type { DataSchemaNode, Schema } from "../../model/schema.ts";
import type { Steps } from "../../model/steps.ts";
import { entryKeys, pathText, segmentOf } from "../../model/tree.ts";
import { UnmanagedIndex } from "../../model/unmanaged.ts";
import { Conditions } from "../../model/validation/conditions.ts";
import { Findings } from "../../model/validation/finding.ts";
import type { XPathNode } from "../../model/xpath/data-document.ts";
import { type StateValue, scalar } from "../../services/compile/condition.ts";
import type { HiddenTest } from "./query-model.ts";
import { schemaPathOfNode, subtreePaths } from "./schema-paths.ts";
import { type Answer, type DeviceData, type Gap, type QueryNode, type SchemaPaths, unmanagedGaps } from "./subject.ts";

export interface PathTarget {
  readonly schema: Schema;
  readonly steps: readonly PatternStep[];
  /** That of the last step. */
  readonly node: DataSchemaNode;
  readonly needed: SchemaPaths;
  readonly isHidden: HiddenTest;
  /** Whether the path names any key or leaf-list value. */
  readonly hasKeys: boolean;
  readonly overlaps: (path: string) => boolean;
  /** True for an item that is known not to matter. */
  readonly skips?: (path: string) => boolean;
}

const NODES_A_STEP = 200;
const ENCRYPTED: Gap = { reason: "not-evaluated", message: "a value is stored as a secret and cannot be queried" };

/** The stored values of a leaf or leaf-list. Needs no other items, and finds no YANG defaults. */
export function* storedValues({ node, hasKeys, overlaps }: PathTarget, data: DeviceData): Steps<Answer> {
  const [column, schemaPaths] = [schemaPathOfNode(node), subtreePaths(node)];
  const nodes: QueryNode[] = [];
  const gaps = new Set(unmanagedGaps(data.unmanaged?.filter(({ path }) => overlaps(path)) ?? []));
  let seen = 0;
  for (const { item, since } of data.items.values()) {
    if (seen++ % NODES_A_STEP === 0) yield;
    const { path } = item;
    if (!("value" in item) || (item.kind === "leaf" && !path.endsWith(node.name))) continue;
    if (schemaPathOf(path) !== column || (hasKeys && !overlaps(path))) continue;
    const isDefault = item.kind === "leaf" && item.origin === "default";
    if (item.value.kind === "sealed") gaps.add(ENCRYPTED);
    else nodes.push({ path, value: scalar(item.value), isDefault, subtrees: [path], schemaPaths, since });
  }
  return { nodes, gaps: [...gaps] };
}

/** The nodes in the accessible tree (RFC 7950 section 6.4.1), which has the defaults in effect. */
export function* treeNodes(target: PathTarget, data: DeviceData): Steps<Answer> {
  const items: Item[] = [];
  const since = new Map<string, number>();
  const isLeaf = "type" in target.node;
  let seen = 0;
  for (const each of data.items.values()) {
    if (seen++ % NODES_A_STEP === 0) yield;
    if (target.skips?.(each.item.path) === true) continue;
    if (target.needed !== "all" && !target.needed.has(schemaPathOf(each.item.path))) continue;
    items.push(each.item);
    if (isLeaf) since.set(each.item.path, each.since);
  }
  // Entries that the system orders then have the same order on every device.
  items.sort((a, b) => compareText(a.path, b.path));
  yield;
  const tree = yield* treeInSteps(target.schema, items);
  yield;
  if (tree.kind === "error") {
    const message = `the desired configuration does not fit the device's modules (${tree.diagnostics[0]?.code ?? ""})`;
    return { nodes: [], gaps: [{ reason: "not-evaluated", message }] };
  }
  const findings = new Findings(1);
  const unmanaged = data.unmanaged?.filter(({ path }) => target.overlaps(path)) ?? [];
  const walk = new Walk(target, since, new UnmanagedIndex(unmanaged));
  yield* walk.select(new Conditions(tree.value, { nodes: "config", findings }).configuration.root, "", 0);
  const undecided = findings
    .all()
    .map(({ message }): Gap => ({ reason: "not-evaluated", message: `a default may not be in effect: ${message}` }));
  return { nodes: walk.nodes, gaps: [...unmanagedGaps(unmanaged), ...undecided, ...walk.gaps] };
}

/** What was met while one value was built. */
interface Content {
  readonly defaults: string[];
  isConfigured: boolean;
}

class Walk {
  readonly nodes: QueryNode[] = [];
  readonly gaps = new Set<Gap>();
  readonly #target: PathTarget;
  readonly #since: ReadonlyMap<string, number>;
  readonly #unmanaged: UnmanagedIndex;
  #visited = 0;

  constructor(target: PathTarget, since: ReadonlyMap<string, number>, unmanaged: UnmanagedIndex) {
    this.#target = target;
    this.#since = since;
    this.#unmanaged = unmanaged;
  }

  *select(parent: XPathNode, above: string, depth: number): Steps<void> {
    const { steps } = this.#target;
    const step = steps[depth];
    if (step === undefined) return;
    for (const child of parent.document.childrenOf(parent, step.node)) {
      if (this.#visited++ % NODES_A_STEP === 0) yield;
      if (!matches(child, step.segment)) continue;
      const path = pathOf(above, child, step.node);
      if (depth < steps.length - 1) yield* this.select(child, path, depth + 1);
      else yield* this.#add(child, path);
    }
  }

  *#add(found: XPathNode, path: string): Steps<void> {
    const { node } = this.#target;
    const content: Content = { defaults: [], isConfigured: false };
    const value = "type" in node ? this.#leaf(found, path, content) : yield* this.#members(found, path, content);
    if (value === undefined) return;
    const isKey = node.kind === "leaf" && node.isKey;
    const defaults = content.isConfigured ? content.defaults.map((each) => each.slice(path.length + 1)) : [];
    this.nodes.push({
      path,
      value,
      isDefault: !content.isConfigured,
      ...(defaults.length > 0 && { defaults }),
      subtrees: [isKey ? parentPathText(path) : path],
      schemaPaths: subtreePaths(node),
      since: this.#since.get(isKey ? parentPathText(path) : path),
    });
  }

  #leaf({ schema, data, value }: XPathNode, path: string, content: Content): StateValue | undefined {
    if (value?.kind !== "plain") {
      this.gaps.add(ENCRYPTED);
      return undefined;
    }
    const isKey = schema?.kind === "leaf" && schema.isKey;
    if (isKey || (data !== undefined && (data.kind !== "leaf" || data.origin !== "default")))
      content.isConfigured = true;
    // The device has a value there that Tenure could not read.
    else if (data === undefined && this.#unmanaged.covering(path) !== undefined) return undefined;
    else content.defaults.push(path);
    return scalar(value);
  }

  /** Undefined for a non-presence container without content. */
  *#members(parent: XPathNode, above: string, content: Content): Steps<StateValue | undefined> {
    const members = new Map<string, StateValue>();
    const lists = new Map<string, StateValue[]>();
    let exists = parent.schema?.kind !== "container" || parent.schema.presence;
    for (const child of parent.document.elements(parent)) {
      if (this.#visited++ % NODES_A_STEP === 0) yield;
      const { schema } = child;
      if (schema === undefined) continue;
      if (this.#target.isHidden(schema)) {
        exists ||= child.data !== undefined;
        continue;
      }
      const path = pathOf(above, child, schema);
      const value = "type" in schema ? this.#leaf(child, path, content) : yield* this.#members(child, path, content);
      if (value === undefined) continue;
      if (schema.kind === "list" || schema.kind === "leaf-list") appendTo(lists, schema.name, value);
      else members.set(schema.name, value);
    }
    content.isConfigured ||= exists;
    return exists || members.size + lists.size > 0 ? Object.fromEntries([...members, ...lists]) : undefined;
  }
}

function pathOf(above: string, { data, value }: XPathNode, { kind, module, name, parent }: DataSchemaNode): string {
  const segment: PathSegment =
    data !== undefined
      ? segmentOf(data)
      : kind === "leaf-list" && value !== undefined
        ? { kind: "leaf-list-entry", module, name, value: pathText(value) }
        : { kind: "node", module, name };
  return `${above}/${formatSegment(segment, parent?.module)}`;
}

function matches({ data, value }: XPathNode, segment: PathSegment): boolean {
  if (segment.kind === "leaf-list-entry") return value?.kind === "plain" && value.text === segment.value;
  if (segment.kind === "node" || data?.kind !== "entry") return true;
  const keys = entryKeys(data);
  return segment.keys.every((wanted) => keys.some((key) => key.name === wanted.name && key.value === wanted.value));
}
