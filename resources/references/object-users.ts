/** The nodes that use named objects, by the fields that kinds read and by name, and what could not be read. */
import { appendTo, getOrCreate } from "../../model/grouped.ts";
import { type InstancePath, isAncestorPath } from "../../model/path.ts";
import { PathIndex } from "../../model/paths/path-index.ts";
import { keysOf } from "../../model/paths/path-pattern.ts";
import type { DataSchemaNode } from "../../model/schema.ts";
import { type DataTree, findNode } from "../../model/tree.ts";
import type { DeviceObject, DeviceResources, KindName } from "../effects/config-change.ts";
import { labelOf } from "../effects/wording.ts";
import { fieldsUsing } from "./kind-uses.ts";
import { type Mention, SPELLED_FREELY, findMentions } from "./mentions.ts";
import { NAMED_KINDS, type NamedKind, type NamedObject, namedObjects, useKey } from "./named-objects.ts";
import { hasOtherSpelling } from "./other-spellings.ts";

export interface User {
  readonly kind: KindName;
  readonly object: DeviceObject;
}

export interface Use {
  readonly from: InstancePath;
  /** The label of the resource that `from` is a part of. */
  readonly user?: string | undefined;
  /** `from` is the entry of that resource, because none of its nodes has the name. */
  readonly isWhole?: true | undefined;
}

export interface ObjectUsers {
  readonly uses: readonly Use[];
  /** Nodes with its name or number that may mean something else. */
  readonly namesakes: readonly InstancePath[];
  /** The objects and fields that could use it and were not read. */
  readonly unread: readonly UnreadUser[];
}

interface UnreadUser {
  readonly text: string;
  readonly path?: InstancePath | undefined;
  /** Where bridges list their members: its nodes, one of which would lie in a VLAN that it uses. */
  readonly memberships?: readonly InstancePath[] | undefined;
  /** Of an object that no kind reads, as in a Native resource: its nodes, which the search for a name covers. */
  readonly nodes?: readonly InstancePath[] | undefined;
}

/** The objects whose specs name an object of this kind, by `useKey`. */
export function specUsers(resources: DeviceResources, target: NamedKind): ReadonlyMap<string, readonly User[]> {
  const users = new Map<string, User[]>();
  for (const { kind, names } of fieldsUsing(target))
    for (const object of resources.objects(kind).values())
      for (const name of new Set(names(object))) appendTo(users, useKey(target, name), { kind, object });
  return users;
}

/**
 * `sought` need not exist in the configuration. `isDeclared` tells the leafs at either end of a leafref or soft
 * reference, whose meaning is not guessed from their names.
 */
export function findUsers(
  { tree, resources }: { readonly tree: DataTree; readonly resources: DeviceResources },
  sought: readonly NamedObject[],
  isDeclared: (leaf: DataSchemaNode) => boolean,
): ReadonlyMap<NamedObject, ObjectUsers> {
  if (sought.length === 0) return new Map();
  const all = NAMED_KINDS.flatMap((kind) => namedObjects(resources, kind));
  const mentions = findMentions(tree, sought, all);
  const addresses = new Set(
    all.filter(({ kind }) => kind === "address").map(({ name, vrf }) => `${name} ${vrf ?? ""}`),
  );
  const [ports, attached] = [new PathIndex<DeviceObject>(), new PathIndex<NamedObject>()];
  for (const port of resources.objects("Interface").values()) for (const path of port.paths) ports.add(path, port);
  for (const acl of all) if (acl.kind === "ACL") for (const path of acl.attachments) attached.add(path, acl);
  const byKind = new Map<NamedKind, { users: ReturnType<typeof specUsers>; unread: readonly UnreadUser[] }>();

  const usersOf = (object: NamedObject): ObjectUsers => {
    const { kind, name, vrf } = object;
    const known = getOrCreate(byKind, kind, () => ({
      users: specUsers(resources, kind),
      unread: unreadUsers(resources, kind),
    }));
    const users = (known.users.get(useKey(kind, name)) ?? []).filter(
      // Another VRF may have the same address.
      (user) => kind !== "address" || user.object.vrf === vrf || !addresses.has(`${name} ${user.object.vrf ?? ""}`),
    );
    // An ACL of the other IP version may have the same name.
    const found = (mentions.get(object) ?? []).filter(
      ({ path, strength }) => strength !== "remote" && (kind !== "ACL" || attached.atOrAbove(path).length === 0),
    );
    const attachments = object.attachments.filter((path) => findNode(tree, path) !== undefined);
    const located = locate(users, [
      ...attachments,
      ...found.flatMap((each) => (each.strength === "name" ? [] : [each.path])),
    ]);
    const guessed = found.filter(({ leaf, wordsBefore }) => wordsBefore !== undefined || !isDeclared(leaf));
    // The spec of a port says which of its numbers are VLANs that it carries.
    const strengthOf = ({ path, strength }: Mention): Mention["strength"] | undefined => {
      const port = strength === "number" ? ports.atOrAbove(path).at(-1) : undefined;
      return port === undefined ? strength : hasUnreadVlans(port) ? "use" : undefined;
    };
    const pathsWith = (...strengths: readonly unknown[]): InstancePath[] =>
      guessed.filter((each) => strengths.includes(strengthOf(each))).map(({ path }) => path);
    return {
      uses: [...located, ...[...attachments, ...pathsWith("use")].map((from) => ({ from }))],
      namesakes: pathsWith("name", "number"),
      unread: known.unread.filter((each) => mayUse(each, object) && maySpell(tree, each, object)),
    };
  };
  return new Map(sought.map((object) => [object, usersOf(object)]));
}

/** The nodes of each user that have the name, else the user's own entry. */
function locate(users: readonly User[], nodes: readonly InstancePath[]): Use[] {
  const index = new PathIndex<InstancePath>();
  for (const path of nodes) index.add(path, path);
  return users.flatMap(({ kind, object }): Use[] => {
    const [own] = object.paths;
    if (own === undefined) return [];
    const user = labelOf(kind, object);
    const found = object.paths.flatMap((path) => [...index.atOrAbove(path), ...index.below(path)]);
    // A peer also consists of the nodes that it inherits from its group.
    const isOwn = (path: InstancePath): boolean =>
      kind !== "BGPPeer" || path.some((step) => keysOf(step)[0]?.value === keysOf(own.at(-1))[0]?.value);
    const uses = found.filter(isOwn).map((from) => ({ from, user: isAncestorPath(from, own) ? undefined : user }));
    return uses.length > 0 ? uses : [{ from: own, user, isWhole: true }];
  });
}

function mayUse({ memberships }: UnreadUser, { definition: [path] }: NamedObject): boolean {
  return memberships === undefined || path === undefined || memberships.some((each) => isAncestorPath(path, each));
}

/** The search finds the exact name. A VLAN may also be meant by a word such as `all`. */
function maySpell(tree: DataTree, { nodes = [] }: UnreadUser, { kind, name }: NamedObject): boolean {
  if (kind === "VLAN" || nodes.length === 0) return true;
  return nodes.some((path) => hasOtherSpelling(findNode(tree, path), name));
}

function hasUnreadVlans({ spec, vlanPaths = [] }: DeviceObject): boolean {
  return spec === undefined || vlanPaths.length > 0;
}

function unreadUsers(resources: DeviceResources, target: NamedKind): UnreadUser[] {
  return fieldsUsing(target).flatMap(({ kind, field }): UnreadUser | UnreadUser[] => {
    if (resources.hasFailed(kind)) return { text: `${kind} resources could not be read` };
    const unsupported = resources.family.kinds[kind]?.unsupported?.[field];
    if (unsupported !== undefined) return { text: `${kind}.${field} is not read (${unsupported})` };
    if (!SPELLED_FREELY.has(target)) return [];
    return [...resources.objects(kind).values()].flatMap((object) => {
      const [label, path] = [labelOf(kind, object), object.paths[0]];
      const isListed = kind === "Interface" && target === "VLAN" && resources.family.bridges !== undefined;
      const place = { path, ...(isListed && { memberships: object.paths }) };
      if (object.spec === undefined)
        return { text: `${label} was not read (${object.reason ?? ""})`, ...place, nodes: object.paths };
      const hasNoMode = field === "switchport" && hasUnreadVlans(object);
      const reason = object.unreadFields?.[field] ?? (hasNoMode ? "its mode is not access or trunk" : undefined);
      return reason === undefined ? [] : { text: `${field} of ${label} was not read (${reason})`, ...place };
    });
  });
}
