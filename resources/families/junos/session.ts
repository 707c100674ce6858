/** Writes the settings that neighbors and groups have in common. An inherited value is not repeated. */
import { ADDRESS_FAMILIES, type AddressFamily } from "../../kinds/bgp.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { FAMILY_NAMES } from "./policy-term.ts";
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { ROUTER_ID, instanceLeaf } from "./kinds/bgp.ts";
import { allOf } from "../../kinds/fields.ts";
import { asPlain, plainAddress } from "../../kinds/notation.ts";
import { nearest } from "./neighbor.ts";
import { routingInstance } from "./network.ts";
import { unknownStatement } from "./reading.ts";

/** The neighbor or group, then the levels above it. */
type Hierarchy = readonly [own: ConfigNode, ...above: ConfigNode[]];
type Settings = Omit<GroupSpec, "name">;

const BFD = "bfd-liveness-detection";

export function setSession(
  levels: Hierarchy,
  spec: Settings,
  timers?: { readonly minimumInterval: number; readonly multiplier?: number | undefined },
): void {
  const [own] = levels;
  const set = (
    field: string,
    path: string,
    value: string | number | undefined,
    meaning: (text: string) => unknown,
  ): void => {
    if (value === undefined) return;
    const holder = nearest(levels, path) ?? own;
    if (holder !== own && meaning(holder.value(path) ?? "") === value) holder.dependOn(path);
    else own.set(path, own.spelled(path, value, meaning), field);
  };
  set("peerAs", "peer-as", spec.peerAs, asPlain);
  set("localAs", "local-as/as-number", spec.localAs, asPlain);
  set("localAddress", "local-address", spec.localAddress, plainAddress);
  set("holdTime", "hold-time", spec.holdTime, Number);
  own.set("description", spec.description, "description");
  const keyHolder = nearest(levels, "authentication-key") ?? own;
  const keepsKey = spec.password?.secretRef === EXISTING_SECRET.secretRef;
  (keepsKey ? keyHolder : own).set("authentication-key", spec.password, "password");
  const multihop = nearest(levels, "multihop") ?? own;
  if (multihop !== own && multihop.number("multihop/ttl") === spec.multihop) multihop.dependOn("multihop/ttl");
  else if (spec.multihop !== undefined) {
    // The statement without its TTL allows 64 hops, so it leaves with the field.
    own.for("multihop").at("multihop").item().set("ttl", spec.multihop);
    // It replaces the whole inherited statement.
    const keep = "multihop/no-nexthop-change";
    if (multihop.exists(keep) && nearest(levels.slice(1), "multihop")?.exists(keep) === true)
      own.for("multihop").share(keep, true);
  }
  if (timers === undefined || spec.bfd === false) setBfd(levels, spec.bfd);
  else {
    own.set(`${BFD}/minimum-interval`, timers.minimumInterval);
    own.set(`${BFD}/multiplier`, timers.multiplier);
  }
}

/** Any timer switches BFD on, so the field owns the intervals, and the other settings leave with it. */
function setBfd([own, ...above]: Hierarchy, isOn: boolean | undefined): void {
  const [bfd, inherited] = [own.for("bfd").at(BFD), nearest(above, BFD)];
  const keep = (node: ConfigNode): void => {
    if (!node.isDefault) node.choose("", node.value(""));
    node.children().forEach(keep);
  };
  if (isOn === false && inherited !== undefined)
    own.refuse("InvalidArgument", "bfd", `${levelName(inherited)} has BFD; delete it there first`);
  else if (isOn === false) bfd.remove();
  else if (isOn && bfd.exists()) {
    const intervals = bfd
      .item()
      .children()
      .filter(({ name }) => name.endsWith("interval"));
    (intervals.length > 0 ? intervals : [bfd]).forEach(keep);
  } else if (isOn && inherited === undefined) bfd.choose("minimum-interval", 1000);
}

export function levelName(level: ConfigNode): string {
  return level.name === "group" ? `group ${level.key}` : "protocols bgp";
}

/** The usual statement first. */
function familyStatements(level: ConfigNode, family: AddressFamily): ConfigNode[] {
  return (family === "evpn" ? ["signaling"] : ["unicast", "any"]).map((each) =>
    level.at(`family/${FAMILY_NAMES[family]}/${each}`),
  );
}

export function statedFamilies(levels: readonly ConfigNode[]): AddressFamily[] | undefined {
  const holder = nearest(levels, "family");
  return holder && ADDRESS_FAMILIES.filter((family) => familyStatements(holder, family).some((each) => each.exists()));
}

interface FamilyTerms {
  /** Other families stay as they are. */
  readonly among: readonly AddressFamily[];
  /** Of an existing neighbor without any `family` statement. */
  readonly implied?: AddressFamily | undefined;
  readonly isExisting: boolean;
}

export function setFamilies(
  levels: Hierarchy,
  listed: readonly AddressFamily[],
  { among, implied, isExisting }: FamilyTerms,
): void {
  const [own, holder] = [levels[0].for("addressFamilies"), nearest(levels, "family")];
  const present = statedFamilies(levels) ?? allOf(implied);
  const isInherited = holder !== levels[0];
  if (isInherited && among.every((each) => present.includes(each) === listed.includes(each))) return;
  const plain = new RegExp(`^(?:${among.map((each) => FAMILY_NAMES[each]).join("|")})/(?:unicast|signaling)$`, "u");
  if (holder && isInherited && unknownStatement(holder.at("family"), plain) !== undefined) {
    const replaced = `the other family settings of ${levelName(holder)}`;
    if (isExisting)
      own.refuse(
        "InvalidArgument",
        "addressFamilies",
        `families on the ${own.name} would replace ${replaced}; change them there`,
      );
    else own.warn("addressFamilies", `with families of its own, the ${own.name} does not inherit ${replaced}`);
  }
  for (const family of among) {
    const all = familyStatements(own, family);
    const existing = all.filter((each) => each.exists());
    if (listed.includes(family)) (existing[0] ?? all[0])?.create();
    else for (const each of existing) each.remove();
    if (!listed.includes(family) && existing.some(({ name }) => name === "any"))
      own.warn("addressFamilies", `deletes family ${FAMILY_NAMES[family]} any, which includes multicast`);
  }
}

export function setReflector([own, ...above]: Hierarchy, root: ConfigNode, spec: Settings): void {
  const field = "routeReflectorClient";
  const inherited = nearest(above, "cluster");
  if (spec.routeReflectorClient === false) {
    if (inherited === undefined) own.for(field).remove("cluster");
    else own.refuse("InvalidArgument", field, `${levelName(inherited)} has a cluster ID; delete it there first`);
  }
  if (spec.routeReflectorClient !== true) return;
  if (own.exists("cluster")) own.for(field).choose("cluster", own.value("cluster"));
  else if (inherited !== undefined) inherited.dependOn("cluster");
  else {
    const routerId = instanceLeaf(root, routingInstance(root, spec.vrf), ROUTER_ID).for(field);
    own.for(field).choose("cluster", routerId.require("a router ID").value(""));
  }
}
