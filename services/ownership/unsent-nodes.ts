/**
 * Desired nodes that a device does not get. A request that writes one is refused. A change that makes the `when` of an
 * existing node false is allowed (RFC 7950, 8.2), and the services that require the node are inconsistent while that lasts.
 */
import { treeFromItems } from "../../codec/items.ts";
import { compareText } from "../../model/compare-text.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import { type InstancePath, formatInstancePath, schemaPathOf, subtreeRoots } from "../../model/path.ts";
import { type DataSchemaNode, type Schema, isParentSchema } from "../../model/schema.ts";
import { hasWhen } from "../../model/subtree-summary.ts";
import { type DataTree, emptyTree, findNode, walkTree } from "../../model/tree.ts";
import { namesIn } from "../../model/validation/expression-names.ts";
import type { ValidationPolicy } from "../../model/validation/policy.ts";
import type { RefusedNode } from "../../model/validation/refused-nodes.ts";
import { ensureValidated } from "../../model/validation/revalidate.ts";
import { falseConditions } from "../../plan/compare/when-rules.ts";
import type { DeviceQuirks } from "../../plan/device/device-quirks.ts";
import { withoutReserved, withoutVolatile } from "../../plan/device/without-nodes.ts";
import { whenFalseError, writesAt } from "../../plan/section/unsent-writes.ts";
import {
  type DesiredDevice,
  type DesiredState,
  type DeviceWrites,
  type Inconsistency,
  type LinkKey,
  type RevisionBody,
  type ServiceLink,
  type ServiceStatus,
  itemsAfter,
} from "../desired-state.ts";
import { reasonsIn, statusesEqual } from "../status.ts";
import { linkedNode } from "./link-index.ts";
import { onDevices } from "../device-prefix.ts";

export type DesiredTrees = Readonly<Record<"before" | "after", DataTree>>;

interface ChangeInput {
  /** Absent: they are built from the items. */
  readonly trees?: DesiredTrees | undefined;
  readonly before: DesiredDevice;
  /** If `before` is made up: the real configuration, which shows the conditions that the device ignores. */
  readonly real?: DesiredDevice | undefined;
  readonly writes: DeviceWrites;
  readonly schema: Schema;
  /** With the exemptions of the device's profile. */
  readonly policy: ValidationPolicy | undefined;
  readonly quirks: Pick<DeviceQuirks, "reserved" | "volatile">;
}

interface UnsentLink {
  readonly link: ServiceLink;
  readonly when: string;
  /** The change made the condition of an existing node false, or an import found that the device lacks the node. */
  readonly isNew: boolean;
}

/** By device id. */
export type UnsentLinks = Map<string, readonly UnsentLink[]>;

type Conditions = ReadonlyMap<string, RefusedNode>;

/** False if a `DesiredChange` needs no tree to judge the requested nodes and the links. */
export function mayHaveUnsent({ before, writes, schema, quirks }: ChangeInput, requested: readonly Item[]): boolean {
  if (quirks.reserved.length + (quirks.volatile?.length ?? 0) > 0) return true;
  return anyConditional(schema, [...requested, ...before.links, ...writes.putLinks]);
}

/** The desired configuration of one device before and after a write set. Trees are built when they are needed. */
export class DesiredChange {
  readonly #input: ChangeInput;
  #after: DataTree | undefined;
  #falseBefore: Conditions | undefined;
  #falseAfter: Conditions | undefined;

  constructor(input: ChangeInput) {
    this.#input = input;
  }

  /** `unknown`: the rest of the device's configuration is not known, so a condition counts only if it reads known nodes. */
  refusals(put: readonly Item[], configuration: "known" | "unknown" = "known"): readonly Diagnostic[] {
    const written = [...this.#conditionsOver(put, "request")].filter(([path]) => writesAt(put, path));
    const ignored = written.length === 0 ? undefined : this.#ignoredByDevice();
    const errors = written
      .filter(
        ([, each]) => ignored?.has(each.node.schema) !== true && (configuration === "known" || this.#isDecided(each)),
      )
      .map(([path, { when }]) => whenFalseError(path, when.expression.text));
    return [...errors, ...this.#profileRefusals(put)].map((each) => onDevices(this.#input.before.name, each));
  }

  /** The links, after the writes, to nodes under a false condition. `shown`: the running configuration of an import. */
  unsentLinks(shown?: DataTree): readonly UnsentLink[] {
    const { before, writes } = this.#input;
    const conditions = this.#conditionsOver([...before.links, ...writes.putLinks], shown ? "import" : "request");
    if (conditions.size === 0) return [];
    const keyOf = ({ service, relation, path }: LinkKey): string => `${service} ${relation} ${path}`;
    const replaced = new Set([...writes.removeLinks, ...writes.putLinks].map(keyOf));
    return [...before.links.filter((link) => !replaced.has(keyOf(link))), ...writes.putLinks].flatMap((link) => {
      const refused = link.absent === true ? undefined : covering(conditions, link.path);
      if (refused === undefined) return [];
      const isNew =
        shown === undefined
          ? before.items.has(link.path) && covering(this.#conditionsBefore(), link.path) === undefined
          : findNode(shown, refused.path) === undefined;
      return [{ link, when: refused.when.expression.text, isNew }];
    });
  }

  #profileRefusals(put: readonly Item[]): readonly Diagnostic[] {
    const { quirks } = this.#input;
    if (quirks.reserved.length + (quirks.volatile?.length ?? 0) === 0) return [];
    const errors: Diagnostic[] = [];
    const refuse = (reason: string) => (at: InstancePath) => {
      const path = formatInstancePath(at);
      if (!writesAt(put, path)) return;
      const message = `${path} cannot be written because the device's profile ${reason}`;
      errors.push({ code: "unmanaged-write", severity: "error", message, places: [], remedy: PROFILE_REMEDY });
    };
    const stable = withoutVolatile(this.#treeAfter(), quirks, refuse("treats such an entry as state (volatile)"));
    withoutReserved(stable, quirks, refuse("reserves it (reserved)"));
    return errors;
  }

  /** Schema nodes of which the device was seen to hold an instance under a false condition. */
  #ignoredByDevice(): ReadonlySet<DataSchemaNode> {
    const { before, real, policy } = this.#input;
    if (real !== undefined) {
      const tree = this.#treeOf(itemsAfter(real, undefined));
      return new Set([...falseConditions(tree, policy, undefined).values()].map(({ node }) => node.schema));
    }
    const conditions = this.#conditionsBefore();
    const ignored = new Set<DataSchemaNode>();
    if (conditions.size === 0) return ignored;
    for (const [path, { setBy }] of before.items) {
      const refused = setBy.kind === "service" || setBy.kind === "edit" ? undefined : covering(conditions, path);
      if (refused !== undefined) ignored.add(refused.node.schema);
    }
    return ignored;
  }

  #isDecided({ when }: RefusedNode): boolean {
    const read = namesIn(when.expression);
    if (read === undefined || read === "any") return false;
    const known = new Set([...walkTree(this.#treeAfter())].map(({ node }) => node.schema.name));
    return [...read].every((name) => known.has(name));
  }

  #conditionsBefore(): Conditions {
    const { before, policy, trees } = this.#input;
    this.#falseBefore ??= falseConditions(
      trees?.before ?? this.#treeOf(itemsAfter(before, undefined)),
      policy,
      trees?.before,
    );
    return this.#falseBefore;
  }

  /** At least the conditions at or above these nodes that are false after the writes. */
  #conditionsOver(nodes: readonly { readonly path: string }[], cause: "request" | "import"): Conditions {
    const { schema, policy, trees } = this.#input;
    if (!anyConditional(schema, nodes)) return new Map();
    // This search and later ones then skip the valid nodes. An import may replace nodes that cannot be read any more.
    if (trees !== undefined && cause === "request") ensureValidated(trees.before);
    return (this.#falseAfter ??= falseConditions(this.#treeAfter(), policy, trees?.before));
  }

  #treeAfter(): DataTree {
    const { before, writes, trees } = this.#input;
    return (this.#after ??= trees?.after ?? this.#treeOf(itemsAfter(before, writes)));
  }

  /** Items of another module set have no conditions in this one. */
  #treeOf(items: readonly Item[]): DataTree {
    const tree = treeFromItems(this.#input.schema, items);
    return tree.kind === "ok" ? tree.value : emptyTree(this.#input.schema);
  }
}

const PROFILE_REMEDY = "leave this node out, or change the profile";

function anyConditional(schema: Schema, nodes: readonly { readonly path: string }[]): boolean {
  if (![...schema.roots.values()].some(hasWhen)) return false;
  const schemaPaths = new Set(nodes.map(({ path }) => schemaPathOf(path)));
  return [...schemaPaths].some((path) => mayBeConditional(schema, path));
}

/** False if neither the node nor an ancestor has a `when`. */
function mayBeConditional({ roots }: Schema, keylessPath: string): boolean {
  let children: Schema["roots"] | undefined = roots;
  let module = "";
  for (const name of keylessPath.split("/").slice(1)) {
    const node: DataSchemaNode | undefined = children?.get(name.includes(":") ? name : `${module}:${name}`);
    if (node === undefined || node.whens.length > 0) return true;
    children = isParentSchema(node) ? node.children : undefined;
    module = node.module;
  }
  return false;
}

function covering(conditions: Conditions, path: string): RefusedNode | undefined {
  return subtreeRoots(path)
    .map((root) => conditions.get(root))
    .find((each) => each !== undefined);
}

/**
 * The body with the statuses that false conditions cause. Needs the links of each device that the body writes.
 * `end-only`: no service becomes inconsistent this way.
 */
export function withUnsentStatuses(
  state: DesiredState,
  body: RevisionBody,
  links: UnsentLinks,
  mode: "begin-and-end" | "end-only",
): RevisionBody {
  const earlier = new Map([...state.services].map(([name, { status }]) => [name, reasonsIn(status).filter(isUnsent)]));
  const unsent = new Map<string, Map<string, Inconsistency>>();
  for (const [name, reasons] of earlier) {
    const elsewhere = reasons.filter(({ device }) => !links.has(device));
    if (reasons.length > 0) unsent.set(name, new Map(elsewhere.map((each) => [linkedNode(each), each])));
  }
  for (const { link, when, isNew } of [...links.values()].flat()) {
    const known = earlier.get(link.service)?.find((each) => linkedNode(each) === linkedNode(link));
    if (known === undefined && (!isNew || mode === "end-only")) continue;
    const { device, path, value: required } = link;
    const reason = known ?? {
      reason: "missing",
      device,
      path,
      required,
      found: undefined,
      by: undefined,
      when,
      revision: 0,
    };
    unsent.set(
      link.service,
      (unsent.get(link.service) ?? new Map<string, Inconsistency>()).set(linkedNode(link), reason),
    );
  }
  for (const { kind, name } of body.services) if (kind === "remove") unsent.delete(name);
  return unsent.size === 0 ? body : withReasons(state, body, unsent);
}

function withReasons(
  state: DesiredState,
  body: RevisionBody,
  unsent: ReadonlyMap<string, ReadonlyMap<string, Inconsistency>>,
): RevisionBody {
  const statuses = new Map(body.statuses.map(({ service, status }) => [service, status]));
  const basis = new Map(body.basis.services.map((each) => [each.name, each]));
  for (const [name, reasons] of unsent) {
    const before = state.services.get(name);
    const others = reasonsIn(statuses.get(name) ?? before?.status).filter((each) => !isUnsent(each));
    const places = new Set(others.map(linkedNode));
    const because = [...others, ...[...reasons.values()].filter((each) => !places.has(linkedNode(each)))];
    const status: ServiceStatus = because.length === 0 ? { kind: "consistent" } : { kind: "inconsistent", because };
    const isPut = body.services.some((each) => each.name === name);
    if (before !== undefined && !isPut && statusesEqual(status, before.status)) statuses.delete(name);
    else {
      statuses.set(name, status);
      if (!basis.has(name)) basis.set(name, { name, revision: before?.revision });
    }
  }
  return {
    ...body,
    statuses: [...statuses].sort(([a], [b]) => compareText(a, b)).map(([service, status]) => ({ service, status })),
    basis: { ...body.basis, services: [...basis.values()].sort((a, b) => compareText(a.name, b.name)) },
  };
}

function isUnsent({ when }: Inconsistency): boolean {
  return when !== undefined;
}
