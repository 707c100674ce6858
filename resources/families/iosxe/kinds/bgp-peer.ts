import type { Capability, ResourceRequest } from "../../../family.ts";
import { type PeerSpec, instanceLabel, keepaliveOf, peerPolicies } from "../../../kinds/bgp.ts";
import { IP_VERSIONS, type IpVersion } from "../../../kinds/fields.ts";
import { asPlain } from "../../../kinds/notation.ts";
import { type PeerRequest, peerRequest, refuseUnfilteredFamilies } from "../../../mapping/bgp-families.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../../mapping/config-node.ts";
import { keptPolicies, mayInherit } from "../../../mapping/policy-chain.ts";
import { configSchema } from "../config.ts";
import { IGNORED_MATCH, IGNORED_PREPEND, matchesOtherVersion, prepends } from "../kinds/routing-policy.ts";
import { chooseInterface, interfaceWith, native } from "../native.ts";
import { peerStatus } from "../status.ts";
import { addressFamily, asShown, hasFamily, isActiveByDefault, requireBgpVrf, shareFamily } from "./bgp.ts";
import {
  type Chain,
  INOUT,
  type Neighbor,
  activeFamilies,
  entriesIn,
  familyChain,
  familyEntryOf,
  filtersOf,
  firstIn,
  multihopOf,
  otherFamilies,
  readPeers,
  routeMapOf,
  sessionChain,
  sessionEntries,
  updateSourceOf,
} from "../neighbor.ts";

type Request = ResourceRequest<PeerSpec>;

interface Entries {
  readonly neighbor: Neighbor;
  readonly sessions: readonly ConfigNode[];
  /** The address families that have or need an entry. */
  readonly written: readonly IpVersion[];
  /** Those that were active and are no longer listed. */
  readonly dropped: readonly IpVersion[];
}

const IPV4_BY_DEFAULT =
  "IOS-XE activates IPv4 for every neighbor; list ipv4 too, or set bgp/default/ipv4-unicast of the process to false";
const SESSION_IN_FAMILY =
  "in a VRF, the session's settings would be deleted with its present address family; remove the peer first";

export const peerCapability: Capability<PeerSpec> = {
  read: ({ root, names }) => readPeers(root, names),
  ensure(given) {
    const request = peerRequest(given);
    const { root, spec, existing } = request;
    requireBgpVrf(request, spec.vrf);
    const entries = entriesOf(request);
    if (entries === undefined) {
      native(root).at("router/bgp").waitFor("BGP");
      return;
    }
    const { neighbor, sessions, written, dropped } = entries;
    neighbor.bgp.dependOn("");
    const omitsIpv4 =
      existing === undefined ? spec.addressFamilies?.includes("ipv4") === false : dropped.includes("ipv4");
    if (omitsIpv4 && isActiveByDefault(neighbor.bgp, "ipv4", spec.vrf))
      root.refuse("UnsupportedField", "addressFamilies", IPV4_BY_DEFAULT);
    if (existing && spec.vrf !== undefined && dropped.length > 0 && !sessions.some((entry) => entry.exists()))
      root.refuse("UnsupportedField", "addressFamilies", SESSION_IN_FAMILY);
    refuseUnfilteredFamilies(request, (version) => filtersOf(neighbor, version));
    if (spec.addressFamilies === undefined && activeFamilies(neighbor).length === 0 && peerPolicies(spec).length > 0)
      root.refuse("InvalidArgument", "addressFamilies", "the peer has no unicast address family; list one");
    for (const session of sessions) setSession(sessionChain(neighbor, session), request);
    for (const version of written) setFamily(neighbor, version, request);
    for (const entry of dropped.map((version) => familyEntryOf(neighbor, version).for("addressFamilies")))
      if (existing === undefined) entry.drop();
      else entry.remove();
  },
  delete(request) {
    const entries = entriesOf(peerRequest(request));
    if (entries === undefined) return [];
    const { neighbor, sessions, written, dropped } = entries;
    const { bgp, address, vrf } = neighbor;
    const others = entriesIn(otherFamilies(bgp, vrf), address);
    if (vrf !== undefined) return [...sessions, ...others];
    const unwritten = IP_VERSIONS.filter((version) => !written.includes(version) && !dropped.includes(version));
    const inactive = entriesIn(
      unwritten.map((version) => addressFamily(bgp, version, vrf)),
      address,
    );
    return [...sessions, ...written.map((version) => familyEntryOf(neighbor, version)), ...inactive, ...others];
  },
  status: peerStatus,
  notes: { localAddress: "as its interface", addressFamilies: "without ipv4: needs `no bgp default ipv4-unicast`" },
};

function entriesOf({ root, spec, existing, leaving }: PeerRequest): Entries | undefined {
  // While a put changes the AS number, the new process is the last.
  const bgp = native(root).entries("router/bgp").at(-1);
  if (bgp === undefined) return undefined;
  const neighbor = { bgp, address: spec.address, vrf: spec.vrf };
  const active = existing === undefined ? [] : activeFamilies(neighbor);
  const wanted = spec.addressFamilies ?? active;
  const written = wanted.filter((version) => {
    const chain = familyChain(neighbor, version);
    const isClient = chain.some((node) => node.exists("route-reflector-client"));
    const changes =
      (spec.routeReflectorClient ?? isClient) !== isClient ||
      peerPolicies(spec).some(
        ({ direction, policy }) => firstIn(chain, (node) => routeMapOf(node, direction)) !== policy,
      );
    return changes || !active.includes(version) || chain[0].exists();
  });
  const dropped = IP_VERSIONS.filter(
    (version) => [...active, ...leaving].includes(version) && !wanted.includes(version),
  );
  const sessions = sessionEntries(neighbor, written).filter(
    (entry) => spec.vrf === undefined || !dropped.some((version) => entry.path.some(({ name }) => name === version)),
  );
  return { neighbor, sessions, written, dropped };
}

/** The peer has no value of its own and inherits this one. */
function inherits<Value>(
  [own, ...parents]: Chain,
  read: (node: ConfigNode) => Value | undefined,
  value: Value,
): boolean {
  return read(own) === undefined && firstIn(parents, read) === value;
}

function setFlag([own, ...parents]: Chain, path: string, isSet: boolean | undefined, field: string): void {
  const parent = parents.find((node) => node.exists(path));
  if (parent !== undefined && isSet === false)
    own.refuse("InvalidArgument", field, `the peer inherits ${path} from ${parent.key}; change it there`);
  else if (parent === undefined || own.exists(path)) own.toggle(path, isSet, field);
}

function setFamily(neighbor: Neighbor, version: IpVersion, request: Request): void {
  const { root, spec } = request;
  if (!hasFamily(neighbor.bgp, version, spec.vrf))
    root.warn(
      "addressFamilies",
      `${instanceLabel(spec)} gets the family ${version} too, without the settings of its other families`,
    );
  shareFamily(neighbor.bgp, version, spec.vrf);
  const chain = familyChain(neighbor, version);
  const [peer] = chain;
  if (!peer.exists() || peer.exists("activate") || !activeFamilies(neighbor).includes(version))
    peer.set("activate", true);
  setFlag(chain, "route-reflector-client", spec.routeReflectorClient, "routeReflectorClient");
  for (const wanted of peerPolicies(spec)) {
    const { direction, field, policy } = wanted;
    const read = (node: ConfigNode): string | undefined => routeMapOf(node, direction);
    const map = native(root).for(field).at("route-map", policy);
    if (map.exists() || firstIn(chain, read) !== policy) map.require(`route map ${policy}`);
    if (spec.peerAs === asPlain(neighbor.bgp.key) && prepends(map)) root.warn(field, IGNORED_PREPEND);
    const isInUse = firstIn(chain, read) === policy && activeFamilies(neighbor).includes(version);
    if (!isInUse && matchesOtherVersion(map, version))
      root.refuse(
        "UnsupportedField",
        field,
        `${policy} cannot filter ${version}: ${IGNORED_MATCH}; use a peer and a policy for each version`,
      );
    keptPolicies(request, wanted, [read(peer) ?? []].flat(), false);
    if (read(peer) !== undefined || !mayInherit(request, wanted, [firstIn(chain, read) ?? []].flat()))
      peer.for(field).at("route-map", INOUT[direction]).item().set("route-map-name", policy);
  }
}

function setSession(chain: Chain, { root, spec, providerConfig }: Request): void {
  const [peer] = chain;
  if (!inherits(chain, (node) => asPlain(node.value("remote-as")), spec.peerAs))
    peer.set("remote-as", peer.spelled("remote-as", asShown(root, spec.peerAs), asPlain), "peerAs");
  peer.set("description", spec.description, "description");
  setFlag(chain, "shutdown", spec.enabled === undefined ? undefined : !spec.enabled, "enabled");
  peer.set("password/text", spec.password, "password");
  // With a type of 7 left in place, the device would read the new password as ciphertext.
  if ((spec.password ?? EXISTING_SECRET).secretRef !== EXISTING_SECRET.secretRef && peer.exists("password/enctype"))
    peer.set("password/enctype", 0, "password");
  if (!inherits(chain, (node) => node.number("timers/holdtime"), spec.holdTime)) setTimers(peer.for("holdTime"), spec);
  if (!inherits(chain, multihopOf, spec.multihop)) setMultihop(peer.for("multihop"), spec);
  if (configSchema.parse(providerConfig).bfd) peer.at("fall-over/bfd").create();
  if (spec.localAddress === undefined) return;
  const context = { field: "localAddress", vrf: spec.vrf, present: firstIn(chain, updateSourceOf) };
  const source = interfaceWith(root, spec.localAddress, context);
  if (inherits(chain, updateSourceOf, source)) return;
  const choice = peer.for("localAddress").at("update-source");
  chooseInterface(updateSourceOf(peer) === source ? choice : choice.only().firstOf("interface", ""), source);
}

/** The statement without its number allows 255 hops, so it leaves with the field. */
function setMultihop(peer: ConfigNode, { multihop }: PeerSpec): void {
  if (multihop === undefined) return;
  const statement = peer.at("ebgp-multihop").item();
  if (!statement.exists("max-hop") && multihopOf(peer) === multihop) statement.create();
  else statement.set("max-hop", multihop);
}

/** An unchanged hold time keeps its keepalive interval. */
function setTimers(peer: ConfigNode, spec: PeerSpec): void {
  if (spec.holdTime === undefined) return;
  const isUnchanged = peer.number("timers/holdtime") === spec.holdTime;
  peer.set("timers/keepalive-interval", isUnchanged ? peer.number("timers/keepalive-interval") : keepaliveOf(spec));
  peer.set("timers/holdtime", spec.holdTime);
}
