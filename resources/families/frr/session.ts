/** Writes the settings that peers and peer groups have in common. A member gets no line for a value that it inherits. */
import type { GroupSpec } from "../../kinds/bgp-group.ts";
import { keepaliveOf } from "../../kinds/bgp.ts";
import { plainAddress } from "../../kinds/notation.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { hasLine, isRelease8, lineValue } from "./lines.ts";
import {
  type Chain,
  MAX_HOPS,
  type Neighbor,
  UNLIMITED_HOPS,
  asNumberOf,
  firstIn,
  holdTimeOf,
  isExternal,
  localAsOf,
  multihopOf,
  remoteAsOf,
  sessionChain,
} from "./neighbor.ts";

export type Settings = Omit<GroupSpec, "name">;

export function setSession(neighbor: Neighbor, spec: Settings): void {
  const chain = sessionChain(neighbor);
  const [own] = chain;
  const sourceOf = (entry: ConfigNode): string | undefined => lineValue(entry, "update-source");
  setRemoteAs(neighbor, spec.peerAs, "peerAs");
  own.set("description", spec.description, "description");
  own.set("password", spec.password, "password");
  setFlag(chain, "bfd", spec.bfd, "bfd");
  if (needsLine(chain, localAsOf, spec.localAs)) setLocalAs(neighbor, spec.localAs);
  if (needsLine(chain, holdTimeOf, spec.holdTime)) setTimers(own, spec.holdTime);
  if (needsLine(chain, multihopOf, spec.multihop)) setMultihop(neighbor, spec.multihop, isExternal(neighbor, spec));
  if (needsLine(chain, sourceOf, spec.localAddress))
    own.set("update-source", own.spelled("update-source", spec.localAddress, plainAddress), "localAddress");
}

export function needsLine<Value>(
  [own, ...group]: Chain,
  read: (entry: ConfigNode) => Value | undefined,
  value: Value | undefined,
): value is Value {
  return value !== undefined && (read(own) !== undefined || firstIn(group, read) !== value);
}

export function setFlag([own, group]: Chain, line: string, isSet: boolean | undefined, field: string): void {
  if (group === undefined || !hasLine(group, line)) own.toggle(line, isSet, field);
  else if (isSet === false)
    own.refuse("InvalidArgument", field, `the peer inherits ${line} from group ${group.key}; change it there`);
  else if (own.exists(line)) own.toggle(line, isSet, field);
}

export function setRemoteAs(neighbor: Neighbor, asn: number | undefined, field: string): void {
  if (asn === undefined) return;
  const [own, group] = sessionChain(neighbor);
  const meaning = (text: string): number | undefined => asNumberOf(neighbor.instance, text);
  const inherited = group && remoteAsOf(group);
  if (inherited === undefined || own.equals(asn)) own.set("remote-as", own.spelled("remote-as", asn, meaning), field);
  else if (meaning(inherited) === asn) own.for(field).remove("remote-as");
  else
    own.refuse(
      "InvalidArgument",
      field,
      `group ${neighbor.group ?? ""} has remote-as ${inherited}, which FRR gives to every member; omit ${field}`,
    );
}

/** Options such as `no-prepend` stay. */
function setLocalAs(neighbor: Neighbor, localAs: number): void {
  const [own] = sessionChain(neighbor);
  const [present = "", ...options] = own.value("local-as")?.split(" ") ?? [];
  if (localAs === neighbor.instance.asn)
    own.refuse("InvalidArgument", "localAs", "FRR refuses the AS number of the instance here; omit localAs");
  own.set("local-as", [localAsOf(own) === localAs ? present : String(localAs), ...options].join(" "), "localAs");
}

/** An unchanged hold time keeps its keepalive interval. */
function setTimers(own: ConfigNode, holdTime: number): void {
  const timers = holdTimeOf(own) === holdTime ? own.value("timers") : [keepaliveOf({ holdTime }), holdTime].join(" ");
  own.set("timers", timers, "holdTime");
}

function setMultihop(neighbor: Neighbor, hops: number, external: boolean | undefined): void {
  const chain = sessionChain(neighbor);
  const own = chain[0].for("multihop");
  if (external === false) own.refuse("InvalidArgument", "multihop", "FRR takes it only for eBGP; omit multihop");
  if (chain.some((entry) => hasLine(entry, "ttl-security-hops")))
    own.refuse("InvalidArgument", "multihop", "FRR does not take it beside ttl-security; delete that line first");
  const isUnlimited = hops === MAX_HOPS && !isRelease8(neighbor.instance.root) && !own.at("ebgp-multihop").equals(hops);
  const other = isUnlimited ? "ebgp-multihop" : UNLIMITED_HOPS;
  if (isUnlimited) own.set(UNLIMITED_HOPS, true);
  else own.set("ebgp-multihop", hops);
  if (own.exists(other)) own.remove(other);
}
