/** Reads BGP neighbors, with the settings that they inherit from peer groups and templates. */
import type { Found, Unread } from "../../family.ts";
import type { PeerSpec, RouteFilter } from "../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion, ipAddress, ipVersionOf } from "../../kinds/fields.ts";
import { asPlain, plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { peerSubject } from "../../status.ts";
import { chosenInterface, native, sourceAddressOf } from "./native.ts";
import { common } from "../../mapping/common-value.ts";
import { addressFamily, isActiveByDefault, vrfsOf } from "./kinds/bgp.ts";

/** A global neighbor has one entry for the session and one in each address family. A VRF neighbor has only the latter. */
export interface Neighbor {
  readonly bgp: ConfigNode;
  readonly address: string;
  readonly vrf: string | undefined;
}

/** An entry, then those that it inherits from. */
export type Chain = readonly [own: ConfigNode, ...inherited: ConfigNode[]];

export const DIRECTIONS = { import: "in", export: "out" } as const;
const GROUP = "peer-group/peer-group-name";
/** IOS-XE nests no more session templates. */
const TEMPLATE_DEPTH = 8;

function entryIn(parent: ConfigNode, address: string): ConfigNode {
  const plain = parent.for("address").at("neighbor", address);
  if (plain.exists() || ipVersionOf(address) === "ipv4") return plain;
  return parent.for("address").at("neighbor", parent.spelledKey("neighbor", address, plainAddress));
}

export function familyEntryOf({ bgp, address, vrf }: Neighbor, version: IpVersion): ConfigNode {
  return entryIn(addressFamily(bgp, version, vrf), address);
}

/** The entries for the session that exist or that these address families need. */
export function sessionEntries(neighbor: Neighbor, versions: readonly IpVersion[] = []): ConfigNode[] {
  if (neighbor.vrf === undefined) return [entryIn(neighbor.bgp, neighbor.address)];
  return IP_VERSIONS.filter((each) => versions.includes(each) || familyEntryOf(neighbor, each).exists()).map((each) =>
    familyEntryOf(neighbor, each),
  );
}

/** Older releases keep peer groups in the list of neighbors. */
function groupsIn(parents: readonly ConfigNode[], name: string | undefined): ConfigNode[] {
  if (name === undefined) return [];
  return parents
    .flatMap((parent) => [parent.at("peer-group/neighbor", name), parent.at("neighbor", name)])
    .filter((group) => group.exists());
}

export function sessionChain({ bgp, vrf }: Neighbor, entry: ConfigNode): Chain {
  const parents = vrf === undefined ? [] : IP_VERSIONS.map((version) => addressFamily(bgp, version, vrf));
  const inherited = groupsIn([...parents, bgp], entry.value(GROUP));
  let template = entry.value("inherit/peer-session");
  for (let depth = 0; template !== undefined && depth < TEMPLATE_DEPTH; depth++) {
    const node = bgp.at("template/peer-session", template);
    inherited.push(node);
    template = node.value("inherit/peer-session");
  }
  return [entry, ...inherited];
}

export function familyChain(neighbor: Neighbor, version: IpVersion): Chain {
  const { bgp, vrf } = neighbor;
  const entry = familyEntryOf(neighbor, version);
  const group = sessionEntries(neighbor)[0]?.value(GROUP);
  const template = entry.value("inherit/peer-policy");
  const templates = template === undefined ? [] : [bgp.at("template/peer-policy", template)];
  return [entry, ...groupsIn([addressFamily(bgp, version, vrf)], group), ...templates];
}

export function activeFamilies(neighbor: Neighbor): IpVersion[] {
  return IP_VERSIONS.filter((version) => {
    const chain = familyChain(neighbor, version);
    if (chain[0].exists()) return chain.some((each) => each.exists("activate"));
    return isActiveByDefault(neighbor.bgp, version, neighbor.vrf);
  });
}

export function firstIn<Value>(
  chain: readonly ConfigNode[],
  read: (node: ConfigNode) => Value | undefined,
): Value | undefined {
  return chain.map(read).find((value) => value !== undefined);
}

export function routeMapOf(node: ConfigNode, direction: keyof typeof DIRECTIONS): string | undefined {
  const inout = DIRECTIONS[direction];
  const named = node.entries("route-map").find((each) => each.exists(inout));
  return named?.key ?? node.at("route-map1|route-map", inout).value("route-map-name");
}

export function multihopOf(node: ConfigNode): number | undefined {
  return node.number("ebgp-multihop/max-hop") ?? (node.exists("ebgp-multihop") ? 255 : undefined);
}

export function updateSourceOf(node: ConfigNode): string | undefined {
  return chosenInterface(node.at("update-source"));
}

export function readPeers(root: ConfigNode): (Found<PeerSpec> | Unread)[] {
  return native(root)
    .entries("router/bgp")
    .flatMap((bgp) =>
      vrfsOf(bgp).flatMap((vrf) => {
        const parents = vrf === undefined ? [bgp] : IP_VERSIONS.map((version) => addressFamily(bgp, version, vrf));
        const keys = parents.flatMap((parent) => parent.entries("neighbor")).map(({ key }) => plainAddress(key));
        return [...new Set(keys)]
          .filter((address) => ipAddress.safeParse(address).success)
          .map((address) => readPeer(root, { bgp, address, vrf }));
      }),
    );
}

function readPeer(root: ConfigNode, neighbor: Neighbor): Found<PeerSpec> | Unread {
  const { address, vrf } = neighbor;
  const entries = sessionEntries(neighbor);
  const activations = vrf === undefined ? IP_VERSIONS.map((version) => familyEntryOf(neighbor, version)) : [];
  const nodes = [...entries, ...activations.filter((entry) => entry.exists())];
  const sessions = entries.map((entry) => sessionChain(neighbor, entry));
  const session = <Value>(read: (node: ConfigNode) => Value | undefined): Value | undefined =>
    common(sessions.map((chain) => firstIn(chain, read)));
  const peerAs = session((node) => asPlain(node.value("remote-as")));
  if (peerAs === undefined) return { ...peerSubject(address, vrf), nodes, reason: "it has no remote AS" };
  const versions = activeFamilies(neighbor);
  const chains = versions.map((version) => familyChain(neighbor, version));
  const policy = (direction: keyof typeof DIRECTIONS): string | undefined =>
    common(chains.map((chain) => firstIn(chain, (node) => routeMapOf(node, direction))));
  const atLeast = (min: number, value = 0): number | undefined => (value >= min ? value : undefined);
  const spec = {
    address,
    peerAs,
    vrf,
    description: common(entries.map((entry) => entry.value("description"))),
    enabled: common(sessions.map((chain) => !chain.some((node) => node.exists("shutdown")))),
    localAddress: sourceAddressOf(root, session(updateSourceOf), ipVersionOf(address)),
    password: common(entries.map((entry) => entry.secret("password/text"))),
    holdTime: atLeast(
      3,
      session((node) => node.number("timers/holdtime")),
    ),
    multihop: atLeast(2, session(multihopOf)),
    routeReflectorClient: common(chains.map((chain) => chain.some((node) => node.exists("route-reflector-client")))),
    addressFamilies: versions.length === 0 ? undefined : versions,
    importPolicy: policy("import"),
    exportPolicy: policy("export"),
  };
  return { spec, nodes, filters: versions.flatMap((version) => filtersOf(neighbor, version)) };
}

export function filtersOf(neighbor: Neighbor, family: IpVersion): RouteFilter[] {
  const chain = familyChain(neighbor, family);
  return (["import", "export"] as const).map((direction) => {
    const policy = firstIn(chain, (node) => routeMapOf(node, direction));
    if (policy !== undefined) return { family, direction, policies: [policy], otherwise: "reject" };
    const hasOtherFilter = chain.some(
      (node) =>
        node.entries("inherit/peer-policy/template").length > 0 ||
        ["prefix-list", "filter-list", "distribute-list"].some((list) =>
          node
            .entries(list)
            .some((each) => each.keys.includes(DIRECTIONS[direction]) || each.exists(DIRECTIONS[direction])),
        ),
    );
    const isUnknown = hasOtherFilter || neighbor.bgp.exists("bgp/safe-ebgp-policy");
    return { family, direction, policies: [], otherwise: isUnknown ? "unknown" : "accept" };
  });
}
