/**
 * Finds the tenant of each discovered document. A tenant is a VRF, or else a bridged VNI, with all that only it needs.
 *
 *     VRF acme                  by its name
 *     irb.50, peer 10.0.0.2     they are in the VRF
 *     VLAN 50, its EVPN         irb.50 is their gateway
 *     access port ae3           it is in VLAN 50
 *     policy acme-in            only the peer uses it
 *     prefix list acme          only the policy uses it
 *
 * A trunk, the parent of a subinterface, and a filter or entry whose name occurs anywhere else have no tenant.
 */
import { appendTo, grouped } from "../../../model/grouped.ts";
import { type InterfaceSpec, splitName } from "../../../resources/kinds/interface.ts";
import { common } from "../../../resources/mapping/common-value.ts";
import { subjectKey } from "../../../resources/read-resources.ts";
import { routedVlan } from "../../../resources/references/kind-uses.ts";
import { MANAGEMENT_VRF } from "../../resources/removal/management-access.ts";
import type { FoundResources } from "../discover-resources.ts";
import { type Proved, bridgedTenant } from "../findings.ts";
import type { Candidate, DiscoveryTarget } from "../trials.ts";
import { type Users, isNamedEntry, isSubinterface, usersOf } from "./part-users.ts";
import { type Part, PartIndex, partId, partsOf, textsAt } from "./parts.ts";

export type TenantFinder = (document: Candidate) => Pick<Proved, "tenant" | "vni">;

type Tenants = Map<Part, string>;

/** By part, the parts that decide: it gets the tenant that they all have. Undefined never has one. */
type Followers = Users;

/** Settings of the device, in whichever VRF they reach their servers. */
const DEVICE_KINDS: ReadonlySet<string> = new Set(["NTP", "DNS", "Syslog", "SNMP"]);

export function findTenants(found: FoundResources, target: DiscoveryTarget): TenantFinder {
  const parts = partsOf(found, target.schema);
  const tenants = inVrfs(parts);
  addBridges(parts, tenants);
  if (tenants.size === 0) return () => ({});

  const index = new PartIndex(parts);
  const { users, mentioners } = usersOf(parts, index, target);
  follow(tenants, [aggregates(parts), enclosed(parts, index)]);
  const enclosedParts = new Set(tenants.keys());
  addConnections(users, tenants);
  follow(tenants, [withAttachments(parts, users, index), groups(parts)]);
  releaseShared(tenants, new Map([...mentioners].filter(([part]) => !enclosedParts.has(part))));

  const byId = new Map(parts.map((part) => [part.id, part]));
  return (document) => {
    const part = byId.get(partId(document));
    const tenant = part && tenants.get(part);
    if (tenant === undefined) return {};
    const [vni] = part?.kind === "EVPNInstance" ? textsAt(part.spec, "vni") : [];
    return { tenant, ...(vni !== undefined && { vni: Number(vni) }) };
  };
}

function inVrfs(parts: readonly Part[]): Tenants {
  const tenants: Tenants = new Map();
  for (const part of parts) {
    const vrf = part.kind === "VRF" ? part.name : part.vrf;
    if (vrf !== undefined && vrf !== "" && !MANAGEMENT_VRF.test(vrf) && !DEVICE_KINDS.has(part.kind))
      tenants.set(part, vrf);
  }
  return tenants;
}

/** A VLAN belongs to the VRF of its gateway, or else to its VNI. Its access ports do too. */
function addBridges(parts: readonly Part[], tenants: Tenants): void {
  const byVlan = grouped(parts, (part) => vlanOf(part) ?? "");
  for (const [vlan, members] of byVlan) {
    const gateways = members.filter((each) => gatewayVlan(each) !== undefined);
    const [vni] = members.flatMap(({ spec }) => textsAt(spec, "vni"));
    const routed = common(gateways.map((each) => tenants.get(each)));
    const tenant = routed ?? (vni === undefined ? undefined : bridgedTenant(Number(vni)));
    if (vlan === "" || tenant === undefined) continue;
    for (const part of members) if (part.vrf === undefined) tenants.set(part, tenant);
  }
}

function vlanOf(part: Part): string | undefined {
  const { kind, spec } = part;
  if (kind === "VLAN") return textsAt(spec, "id")[0];
  if (kind === "EVPNInstance") return textsAt(spec, "vlan")[0];
  return gatewayVlan(part) ?? textsAt(spec, "switchport.vlan")[0];
}

function gatewayVlan({ kind, spec }: Part): string | undefined {
  return kind === "Interface" && spec !== undefined ? routedVlan(spec as InterfaceSpec)?.toString() : undefined;
}

/**
 * An entry that names subinterfaces, such as a Junos bridge domain, belongs to the one tenant that any of them has.
 * The other subinterfaces then follow it, as its users.
 */
function addConnections(users: Users, tenants: Tenants): void {
  const named = new Map<Part, string[]>();
  for (const [part, all] of users) {
    const tenant = isSubinterface(part) ? tenants.get(part) : undefined;
    for (const user of all)
      if (tenant !== undefined && user !== undefined && isConnection(user)) appendTo(named, user, tenant);
  }
  for (const [part, all] of named) {
    const tenant = common(all);
    if (tenant !== undefined && !tenants.has(part)) tenants.set(part, tenant);
  }
}

/** A configuration group may name any interface, and serve all others too. */
function isConnection(part: Part): boolean {
  return part.kind === "VLAN" || (isNamedEntry(part) && part.paths[0]?.at(-1)?.name !== "groups");
}

/** A LAG follows all interfaces on it. */
function aggregates(parts: readonly Part[]): Followers {
  const byPort = grouped(ofKind(parts, "Interface"), ({ name }) => splitName(name).port);
  return new Map(ofKind(parts, "LAG").map((lag) => [lag, byPort.get(lag.name) ?? []]));
}

/** Configuration that no kind expresses follows the object in which it lies, such as a VRF, or the port of an ESI. */
function enclosed(parts: readonly Part[], index: PartIndex): Followers {
  const byPort = grouped(ofKind(parts, "Interface"), ({ name }) => splitName(name).port);
  const withUnits = (part: Part): readonly Part[] => (part.kind === "Interface" && byPort.get(part.name)) || [part];
  const unread = parts.filter(({ kind, spec }) => spec === undefined && kind !== "Interface" && kind !== "VRF");
  const followers = new Map(
    unread.map((part) => [part, index.around(part.paths[0]?.slice(0, -1) ?? []).flatMap(withUnits)]),
  );
  // An interface is listed in its VRF.
  for (const part of ofKind(parts, "Interface").filter(({ spec }) => spec === undefined))
    followers.set(
      part,
      part.paths.slice(1).flatMap((path) => ofKind(index.around(path.slice(0, -1)), "VRF")),
    );
  return followers;
}

/** The attachments of an ACL are its own nodes. Its spec names their interfaces, or else they lie in those. */
function withAttachments(parts: readonly Part[], users: Users, index: PartIndex): Followers {
  const byName = new Map(
    ofKind(parts, "Interface").map((each) => [subjectKey("Interface", { name: each.name }), each]),
  );
  const followers = new Map([...users].filter(([part]) => !isSubinterface(part) || !isRouted(part)));
  for (const acl of ofKind(parts, "ACL")) {
    const ports =
      acl.spec === undefined
        ? acl.paths.slice(1).map((path) => ofKind(index.around(path.slice(0, -1)), "Interface")[0])
        : textsAt(acl.spec, "attach.interface").map((name) => byName.get(subjectKey("Interface", { name })));
    followers.set(acl, [...(users.get(acl) ?? []), ...ports]);
  }
  return followers;
}

/** An interface that was not read may be routed. */
function isRouted({ spec }: Part): boolean {
  return spec === undefined || ["ipv4", "ipv6", "vrf"].some((field) => textsAt(spec, field).length > 0);
}

/** On some platforms the peers of a VRF use a group of the default VRF. */
function groups(parts: readonly Part[]): Followers {
  const peers = parts.filter(({ kind }) => kind === "BGPPeer" || kind === "BGPDynamicPeer");
  const all = ofKind(parts, "BGPGroup");
  const own = new Set(all.map(({ spec, vrf }) => JSON.stringify([textsAt(spec, "name")[0], vrf])));
  const members = grouped(
    peers.filter(({ spec, vrf }) => vrf === undefined || !own.has(JSON.stringify([textsAt(spec, "group")[0], vrf]))),
    ({ spec }) => textsAt(spec, "group")[0] ?? "",
  );
  return new Map(all.map((group) => [group, members.get(group.name) ?? []]));
}

/** Repeats while a part gets a tenant, since that may decide for the parts that it uses. */
function follow(tenants: Tenants, rules: readonly Followers[]): void {
  for (let before = -1; tenants.size > before;) {
    before = tenants.size;
    for (const [part, leaders] of rules.flatMap((each) => [...each])) {
      const tenant = tenants.has(part) ? undefined : common(leaders.map((each) => each && tenants.get(each)));
      if (tenant !== undefined) tenants.set(part, tenant);
    }
  }
}

/** Repeats while a part loses its tenant, since the parts that it names are then shared too. */
function releaseShared(tenants: Tenants, mentioners: Users): void {
  for (let before = Infinity; tenants.size < before;) {
    before = tenants.size;
    for (const [part, others] of mentioners) {
      const tenant = tenants.get(part);
      if (others.some((other) => other === undefined || tenants.get(other) !== tenant)) tenants.delete(part);
    }
  }
}

function ofKind(parts: readonly Part[], kind: string): readonly Part[] {
  return parts.filter((part) => part.kind === kind);
}
