/** A router with tenants that each have an object of every logical kind that the family has. */
import { parse } from "yaml";
import { KINDS } from "../../../resources/families.ts";
import { resourceKey } from "../../../resources/read-resources.ts";
import { documentText } from "../../../services/discovery/document-text.ts";
import { emptyLab } from "./imported.ts";
import { type ResourceLab, resource } from "./lab.ts";
import { type FamilyName, NAMING, isCli } from "./samples.ts";

export interface Document {
  readonly kind: string;
  readonly name: string;
  readonly spec: Readonly<Record<string, unknown>>;
  readonly onRemove?: string;
}

type Specs = readonly (readonly [kind: string, spec: object])[];

/** Desired state keeps the block of an FRR VRF after its last route. No router shows it. */
export const EMPTY_BLOCK = /^\/tenure-cli:vrf\[name='\w+'\] ?$/u;

const hasEvpn = (family: FamilyName): boolean => family === "junos" || family === "srlinux";

function commonSpecs(family: FamilyName): Specs {
  const { loopback, port } = NAMING[family];
  if (family === "ietf") return [["Interface", { name: `${port}2` }]];
  if (family === "frr") return [["BGP", { asn: 65001, routerId: "10.0.0.1" }]];
  if (isCli(family)) return [["Interface", { name: `${port}2`, ipv4: ["10.0.0.1/24"] }]];
  const vtep: Specs = hasEvpn(family) ? [["VTEP", { sourceInterface: loopback }]] : [];
  return [
    ["Interface", { name: loopback, ipv4: ["10.0.0.1/32"] }],
    ["BGP", { asn: 65001, routerId: "10.0.0.1" }],
    ...vtep,
  ];
}

/** `id` is from 11 to 24. Every name or number of the tenant has it. */
export function tenantSpecs(family: FamilyName, id: number): Specs {
  const { port, lag, svi, loopback } = NAMING[family];
  const vrf = `vrf${id}`;
  const gateway = svi.replace(/10$/u, String(id));
  const unit = `${port}2.${id}`;
  const acl = { name: `acl${id}`, entries: [{ action: "permit", source: `10.${id}.0.0/16` }] };
  if (family === "ietf")
    return [
      ["Interface", { name: gateway, description: "gateway", ipv4: [`10.${id}.1.1/24`] }],
      ["Interface", { name: `lo${id}`, ipv4: [`10.${id}.0.1/32`] }],
      ["ACL", { ...acl, attach: [{ interface: gateway, direction: "in" }] }],
    ];
  const bundle = lag.replace(/1$/u, String(id));
  const ownLoopback =
    family === "junos" ? `lo0.${id}` : family === "srlinux" ? `lo${id}` : loopback.replace(/0$/u, String(id));
  if (isCli(family))
    return [
      ["VLAN", { id, name: `vlan${id}` }],
      ["Interface", { name: gateway, description: "gateway", ipv4: [`10.${id}.1.1/24`] }],
      ["Interface", { name: unit, ipv4: [`10.${id}.2.1/24`] }],
      ["Interface", { name: ownLoopback, ipv4: [`10.${id}.0.1/32`] }],
      ["LAG", { name: bundle, members: [`${port}${id}`], lacp: "active" }],
      ["Interface", { name: bundle, ipv4: [`10.${id}.3.1/24`] }],
    ];
  const targets = { importTarget: `65001:${id}`, exportTarget: `65001:${id}` };
  const groupVrf = family === "iosxe" ? undefined : vrf;
  const statements = [{ name: 10, match: { prefixList: `own${id}` }, action: "accept" }];
  const evpn: Specs = hasEvpn(family) ? [["EVPNInstance", { vni: 10_000 + id, vlan: id, ...targets }]] : [];
  const routing: Specs = [
    ["PrefixList", { name: `own${id}`, entries: [{ prefix: `10.${id}.0.0/16` }] }],
    ["RoutingPolicy", { name: `out${id}`, statements, otherwise: "reject" }],
    ["StaticRoute", { prefix: `172.16.${id}.0/24`, vrf, nextHops: [{ address: `10.${id}.2.9` }] }],
    ["BGP", { asn: 65001, routerId: `10.${id}.0.1`, vrf }],
    ["BGPGroup", { name: `ce${id}`, vrf: groupVrf, peerAs: 64_500 + id, exportPolicy: `out${id}` }],
    ["BGPPeer", { address: `10.${id}.2.2`, vrf: groupVrf, group: `ce${id}` }],
  ];
  if (family === "frr") return routing;
  return [
    ["VRF", { name: vrf, routeDistinguisher: `65001:${id}`, ...(family !== "openconfig" && targets) }],
    ...evpn,
    ["VLAN", { id }],
    ["Interface", { name: gateway, vrf, description: "gateway", ipv4: [`10.${id}.1.1/24`] }],
    ["Interface", { name: unit, vrf, ipv4: [`10.${id}.2.1/24`] }],
    ["Interface", { name: ownLoopback, vrf, ipv4: [`10.${id}.0.1/32`] }],
    ["LAG", { name: bundle, members: [`${port}${id}`], lacp: "active" }],
    ["Interface", { name: bundle, vrf, ipv4: [`10.${id}.3.1/24`] }],
    ["ACL", { ...acl, attach: [{ interface: unit, direction: "in" }] }],
    ...routing,
  ];
}

/** No service owns its configuration. */
export async function labWithTenants(family: FamilyName, ids: readonly number[]): Promise<ResourceLab> {
  const lab = await emptyLab(family);
  await add(lab, commonSpecs(family));
  for (const id of ids) await add(lab, tenantSpecs(family, id));
  return lab;
}

/** Adds the objects as unowned configuration. */
export async function add(lab: ResourceLab, specs: Specs): Promise<void> {
  await lab.put(specs.map(([kind, spec], index) => resource(kind, `r${index}`, spec)));
  const waiting = [...lab.state.services.values()].flatMap((each) => each.details?.resources?.[0]?.preconditions ?? []);
  if (waiting.length > 0) throw new Error(waiting.map(({ message }) => message).join("; "));
  lab.forgetServices();
}

/** The discovered documents of the objects of all kinds, named such as `vrf-vrf11`. */
export async function discoveredDocuments(lab: ResourceLab): Promise<Document[]> {
  const { proved } = await lab.discover({ kinds: [...KINDS.keys()].filter((kind) => kind !== "Native") });
  return proved.map((draft) => {
    const words = `${draft.kind} ${draft.name}`.toLowerCase().match(/[a-z\d]+/gu)!;
    return parse(documentText(draft, words.join("-"), ["r1"]));
  });
}

export async function allDocuments(lab: ResourceLab, family: FamilyName, ids: readonly number[]): Promise<Document[]> {
  const discovered = await discoveredDocuments(lab);
  return [...discovered, ...writtenDocuments(discovered, family, ids)];
}

/** Discovery skips some objects of the OpenConfig modules of 2018, whose `when` rules are wrong. These get their own documents. */
export function writtenDocuments(
  discovered: readonly Document[],
  family: FamilyName,
  ids: readonly number[],
): Document[] {
  if (family !== "openconfig") return [];
  const keyOf = (kind, spec): string => `${kind} ${resourceKey(kind, KINDS.get(kind)!.schema.parse(spec))}`;
  const known = new Set(discovered.map(({ kind, spec }) => keyOf(kind, spec)));
  return ids.flatMap((id) =>
    tenantSpecs(family, id)
      .filter(([kind, spec]) => !known.has(keyOf(kind, spec)))
      .map(([kind, spec]) =>
        resource(kind, `written-${kind.toLowerCase()}-${id}`, spec, { onRemove: "delete-object" }),
      ),
  );
}
