/** Writes the settings that neighbors and peer groups have in common. */
import { type Chain, INOUT, firstIn, multihopOf, routeMapOf, updateSourceOf } from "./neighbor.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { DIRECTIONS, keepaliveOf } from "../../kinds/bgp.ts";
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { allOf } from "../../kinds/fields.ts";
import { asPlain } from "../../kinds/notation.ts";
import { asShown } from "./kinds/bgp.ts";
import { chooseInterface, interfaceWith, native } from "./native.ts";

type Settings = Omit<GroupSpec, "name">;

/** The peer has no value of its own and inherits this one. */
function inherits<Value>(
  [own, ...parents]: Chain,
  read: (node: ConfigNode) => Value | undefined,
  value: Value,
): boolean {
  return read(own) === undefined && firstIn(parents, read) === value;
}

export function setFlag([own, ...parents]: Chain, path: string, isSet: boolean | undefined, field: string): void {
  const parent = parents.find((node) => node.exists(path));
  if (parent !== undefined && isSet === false)
    own.refuse("InvalidArgument", field, `the peer inherits ${path} from ${parent.key}; change it there`);
  else if (parent === undefined || own.exists(path)) own.toggle(path, isSet, field);
}

export function setSession(root: ConfigNode, chain: Chain, spec: Settings): void {
  const [peer] = chain;
  if (spec.peerAs !== undefined && !inherits(chain, (node) => asPlain(node.value("remote-as")), spec.peerAs))
    peer.set("remote-as", peer.spelled("remote-as", asShown(root, spec.peerAs), asPlain), "peerAs");
  peer.set("description", spec.description, "description");
  if (spec.localAs !== undefined && !inherits(chain, (node) => asPlain(node.value("local-as/as-no")), spec.localAs))
    peer
      .for("localAs")
      .at("local-as")
      .item()
      .set("as-no", peer.spelled("local-as/as-no", asShown(root, spec.localAs), asPlain));
  peer.set("password/text", spec.password, "password");
  // With a type of 7 left in place, the device would read the new password as ciphertext.
  if ((spec.password ?? EXISTING_SECRET).secretRef !== EXISTING_SECRET.secretRef && peer.exists("password/enctype"))
    peer.set("password/enctype", 0, "password");
  if (!inherits(chain, (node) => node.number("timers/holdtime"), spec.holdTime)) setTimers(peer.for("holdTime"), spec);
  if (!inherits(chain, multihopOf, spec.multihop)) setMultihop(peer.for("multihop"), spec);
  setFlag(chain, "fall-over/bfd", spec.bfd, "bfd");
  if (spec.bfd === true) peer.for("bfd").item("fall-over/bfd");
  if (spec.localAddress === undefined) return;
  const context = { field: "localAddress", vrf: spec.vrf, present: firstIn(chain, updateSourceOf) };
  const source = interfaceWith(root, spec.localAddress, context);
  if (inherits(chain, updateSourceOf, source)) return;
  const choice = peer.for("localAddress").at("update-source");
  chooseInterface(updateSourceOf(peer) === source ? choice : choice.only().firstOf("interface", ""), source);
}

/** The statement without its number allows 255 hops, so it leaves with the field. */
function setMultihop(peer: ConfigNode, { multihop }: Settings): void {
  if (multihop === undefined) return;
  const statement = peer.at("ebgp-multihop").item();
  if (!statement.exists("max-hop") && multihopOf(peer) === multihop) statement.create();
  else statement.set("max-hop", multihop);
}

/** An unchanged hold time keeps its keepalive interval. */
function setTimers(peer: ConfigNode, spec: Settings): void {
  if (spec.holdTime === undefined) return;
  const isUnchanged = peer.number("timers/holdtime") === spec.holdTime;
  peer.set("timers/keepalive-interval", isUnchanged ? peer.number("timers/keepalive-interval") : keepaliveOf(spec));
  peer.set("timers/holdtime", spec.holdTime);
}

/** For the entry of a group in an address family, or of a neighbor in a VPN family. */
export function setFamilyPolicies(root: ConfigNode, chain: Chain, spec: Settings): void {
  setFlag(chain, "route-reflector-client", spec.routeReflectorClient, "routeReflectorClient");
  for (const direction of DIRECTIONS) {
    const [field, [policy, second]] = [`${direction}Policy`, allOf(spec[`${direction}Policy`])];
    const read = (node: ConfigNode): string | undefined => routeMapOf(node, direction);
    if (second !== undefined) root.refuse("UnsupportedField", field, "the device takes one route map");
    if (policy === undefined || inherits(chain, read, policy)) continue;
    const map = native(root).for(field).at("route-map", policy);
    if (map.exists() || read(chain[0]) !== policy) map.require(`route map ${policy}`);
    chain[0].for(field).at("route-map", INOUT[direction]).item().set("route-map-name", policy);
  }
}

/** Other families send communities by default, and VPN routes need the extended ones. A new entry gets this for good. */
export function sendCommunities([own, ...parents]: Chain): void {
  const leaf = own.at("send-community/send-community-where");
  if (
    own.exists() ? leaf.value("") === "both" && !leaf.isUnowned : !parents.some((each) => each.exists("send-community"))
  )
    leaf.set("", "both");
}
