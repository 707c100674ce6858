/** The settings that neighbors and peer groups have in common. `levels` has the one in question, then those that it inherits from. */
import { type AddressFamily, type Direction, type PeerDocument, keepaliveOf } from "../../kinds/bgp.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { FAMILY_NAMES } from "./protocols.ts";
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { POLICY, acceptAll, enableFamily, familyAt, familyEntry, isFamilyOn } from "./kinds/bgp.ts";
import type { Scalar } from "../../mapping/location.ts";
import { asPlain, plainAddress } from "../../kinds/notation.ts";
import { flag, helper, holds } from "./found.ts";
import { isSameSpec } from "../../mapping/whole-objects.ts";
import { platformOf } from "./platforms.ts";
import { setWholeChain } from "../../mapping/bgp-groups.ts";

export const POLICIES = "apply-policy/config";
export const HOLD_TIME = "timers/config/hold-time";
const KEEPALIVE = "timers/config/keepalive-interval";
export const MULTIHOP = "ebgp-multihop/config/enabled";
const TTL = "ebgp-multihop/config/multihop-ttl";
const CLIENT = "route-reflector/config/route-reflector-client";
const LOCAL_ADDRESS = "transport/config/local-address";
export const PASSWORD = "config/auth-password";
const BFD = "enable-bfd/config/enabled";

export function inherited(levels: readonly ConfigNode[], path: string): string | undefined {
  return levels.map((level) => level.value(path)).find((value) => value !== undefined);
}

/** Where a resource writes policies. */
export function policyConfig(peer: ConfigNode, version: string): ConfigNode {
  const config = familyAt(peer, version).at(POLICIES);
  return config.supports("") ? config : peer.at(POLICIES);
}

export function setSession(
  peer: ConfigNode,
  levels: readonly ConfigNode[],
  spec: Partial<PeerDocument>,
  isCreated: boolean,
): void {
  /** Writes nothing if the neighbor inherits the value, or if it is `implied`. Tells whether the value is new. */
  const set = (
    path: string,
    value: Scalar | undefined,
    field: string,
    meaning: (text: string) => unknown = String,
    implied?: string,
  ): boolean => {
    if (value === undefined) return false;
    const present = inherited(levels, path) ?? implied;
    const isNew = present === undefined || meaning(present) !== meaning(String(value));
    const isDefault = !peer.exists(path) && peer.defaultOf(path) === String(value);
    // The model's default is in effect only if the group has no other value.
    if (isDefault && isNew && present !== undefined) peer.for(field).setExplicitly(path, value);
    else if (isNew || peer.exists(path)) peer.set(path, peer.spelled(path, value, meaning), field);
    if (isDefault && present === undefined) peer.deviates(field);
    return isNew;
  };
  set("config/peer-as", spec.peerAs, "peerAs", asPlain);
  peer.set("config/description", spec.description, "description");
  // Where the model has the default, an existing peer requires it, so that a shutdown is seen.
  const isStated = isCreated ? peer.supports("config/enabled") : peer.effective("config/enabled") === "true";
  set("config/enabled", spec.enabled, "enabled", String, isStated ? undefined : "true");
  peer.set(PASSWORD, spec.password, "password");
  set(LOCAL_ADDRESS, spec.localAddress, "localAddress", plainAddress);
  const keepalive = keepaliveOf(spec);
  if (
    set(HOLD_TIME, spec.holdTime, "holdTime", Number) ||
    (keepalive !== undefined && holds(peer, KEEPALIVE, keepalive))
  )
    peer.set(KEEPALIVE, keepalive, "holdTime");
  if (spec.multihop !== undefined && peer.supports(MULTIHOP)) set(MULTIHOP, true, "multihop");
  set(TTL, spec.multihop, "multihop");
  set("config/local-as", spec.localAs, "localAs", asPlain);
  set(BFD, spec.bfd, "bfd", String, "false");
  set(CLIENT, spec.routeReflectorClient, "routeReflectorClient", String, "false");
}

export function readSession(peer: ConfigNode, levels: readonly ConfigNode[]): Omit<GroupSpec, "name"> {
  const number = (path: string): number | undefined => levels.find((level) => level.exists(path))?.number(path);
  const [peerAs, localAs] = ["config/peer-as", "config/local-as"]
    .map((path) => asPlain(inherited(levels, path)))
    .map((asn) => (asn === 0 ? undefined : asn));
  const description = peer.value("config/description");
  return {
    peerAs,
    localAs,
    description: description === "" ? undefined : description,
    localAddress: inherited(levels, LOCAL_ADDRESS),
    password: peer.value(PASSWORD) === "" ? undefined : peer.secret(PASSWORD),
    holdTime: number(HOLD_TIME),
    multihop: !peer.supports(MULTIHOP) || inherited(levels, MULTIHOP) === "true" ? number(TTL) : undefined,
    bfd: inherited(levels, BFD) === "true" || undefined,
    routeReflectorClient: flag(inherited(levels, CLIENT)),
  };
}

/** Of the families `among`, exactly the `listed` ones become active. */
export function activate(
  global: ConfigNode,
  levels: readonly [ConfigNode, ...ConfigNode[]],
  among: readonly AddressFamily[],
  listed: readonly AddressFamily[],
): void {
  const own = levels[0].for("addressFamilies");
  for (const family of among) {
    const [stated, above] = levels.map((level) => isFamilyOn(level, FAMILY_NAMES[family]));
    const entry = familyAt(own, FAMILY_NAMES[family]);
    if (!listed.includes(family)) {
      if (above === true) familyEntry(own, family).for("addressFamilies").setExplicitly("config/enabled", false);
      else if (stated === true) entry.drop();
    } else if (stated !== undefined || above !== true) {
      enableFamily(own, family);
      // The process needs a VPN family too, and the BGP kind has none.
      if (!family.startsWith("ip") && (stated !== true || isFamilyOn(global, FAMILY_NAMES[family]) === true))
        enableFamily(global, family);
    }
  }
}

/** Other families send communities by default, and VPN routes need the extended ones. */
export function sendCommunities(level: ConfigNode): void {
  if (!level.supports("config/send-community-type")) helper(level, "config/send-community", "BOTH", true);
  else for (const type of ["STANDARD", "EXTENDED"]) level.share("config/send-community-type", type);
}

/** For each family, the leaf-list that has or gets the level's own chain. */
export function chainLists(level: ConfigNode, families: readonly AddressFamily[], direction: Direction): ConfigNode[] {
  const list = (config: ConfigNode): ConfigNode => config.for(`${direction}Policy`).at(`${direction}-policy`);
  const general = list(level.at(POLICIES));
  const own = families.map((family) => list(policyConfig(level, FAMILY_NAMES[family])));
  return own.length === 0
    ? [general]
    : own.map((each) => (each.values().length === 0 && general.values().length > 0 ? general : each));
}

export function setChains(
  root: ConfigNode,
  level: ConfigNode,
  families: readonly AddressFamily[],
  { direction, chain }: { readonly direction: Direction; readonly chain: readonly string[] },
): void {
  const field = `${direction}Policy`;
  for (const [index, list] of chainLists(level, families, direction).entries()) {
    if (chain.length > 1 && !isSameSpec(list.values(), chain) && platformOf(root) !== undefined)
      root.refuse("UnsupportedField", field, "the device takes one policy");
    if (families[index] !== undefined && list.path.some(({ name }) => name === "afi-safi"))
      familyEntry(level, families[index]);
    setWholeChain(list, chain, (name) => root.for(field).at(POLICY, name));
  }
}

/** The model's default is to reject every route. */
export function acceptIn(root: ConfigNode, level: ConfigNode, family: AddressFamily, direction: Direction): void {
  const config = policyConfig(level, FAMILY_NAMES[family]);
  if (config.supports(`default-${direction}-policy`)) config.set(`default-${direction}-policy`, "ACCEPT_ROUTE");
  else if (config.supports(`${direction}-policy`)) config.set(`${direction}-policy`, acceptAll(root));
}
