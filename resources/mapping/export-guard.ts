/**
 * Junos and SR Linux apply export policies to the whole routing table, other devices only to the BGP table. A guard, the
 * first policy of the chain, rejects the routes that are neither BGP routes nor redistributed.
 */
import type { ResourceRequest } from "../family.ts";
import {
  type BgpSpec,
  type PeerPolicy,
  type PeerSpec,
  type VpnFamily,
  OTHER_PROTOCOLS,
  VPN_FAMILIES,
} from "../kinds/bgp.ts";
import type { ConfigNode } from "./config-node.ts";
import { isAddedPolicy } from "./policy-chain.ts";
import type { GroupSpec } from "../kinds/bgp-group.ts";

/** A term of a policy, or its default action. */
export interface PolicyRule {
  /** The device's names. Empty: any protocol. */
  readonly protocols: readonly string[];
  readonly matchesAll: boolean;
  readonly action: "accept" | "reject" | undefined;
}

/** Stands for a policy that cannot be read. */
export const UNKNOWN_RULE: PolicyRule = { protocols: [], matchesAll: false, action: "accept" };

export function guardName(vrf: string | undefined): string {
  return `tenure-guard-${vrf ?? "default"}`;
}

function isFinal({ matchesAll, action }: PolicyRule): boolean {
  return matchesAll && action !== undefined;
}

/** The protocols besides the expected ones whose routes the rules may accept. */
export function foreignProtocols(rules: readonly PolicyRule[], isExpected: (protocol: string) => boolean): string[] {
  const reached = rules.slice(0, rules.findIndex(isFinal) + 1 || undefined);
  const accepted = reached.flatMap(({ action, protocols }) =>
    action !== "accept" ? [] : protocols.length === 0 ? OTHER_PROTOCOLS : protocols,
  );
  return [...new Set(accepted)].filter((protocol) => !isExpected(protocol));
}

/** The deciding rule accepts without a condition, and none before it rejects a protocol other than BGP. */
export function acceptsWholeTable(rules: readonly PolicyRule[]): boolean {
  const rejectsOthers = ({ action, protocols }: PolicyRule): boolean =>
    action === "reject" && protocols.some((protocol) => !protocol.startsWith("bgp"));
  const deciding = rules.find((rule) => isFinal(rule) || rejectsOthers(rule));
  return deciding?.action === "accept";
}

/**
 * An adopted peer may announce its own prefixes through its export policy, and a guard would withdraw them. So only
 * the first policy of an adopted peer gets one. A created peer that lacks one gets it with another policy, or in a repair.
 */
export function needsGuard({ spec, present, existing, isRepair }: ResourceRequest<PeerSpec>): boolean {
  if (isAddedPolicy(spec.exportPolicy ?? "")) return false;
  // A new member of a group is to behave like the other members.
  if ((spec.vpnFamilies ?? []).length > 0 || (spec.group !== undefined && existing === undefined)) return false;
  if (present === undefined) return true;
  const { filters, session } = present;
  // The routes of other address families, such as EVPN, have protocols of their own.
  if (filters === undefined || session === undefined || session.otherFamilies.length > 0) return false;
  if (filters.every(({ direction, policies }) => direction === "import" || policies.length === 0)) return true;
  const isChanged = present.spec?.exportPolicy !== spec.exportPolicy;
  return existing === undefined && (isChanged || (isRepair === true && (session.foreignProtocols ?? []).length > 0));
}

/** A guard would reject the device's own VPN routes, and deleting it would advertise more unicast routes. */
function refuseBehindGuard(root: ConfigNode, peer: string, family: VpnFamily): void {
  root.refuse(
    "InvalidArgument",
    "addressFamilies",
    `the export guard of peer ${peer} would reject the device's own ${family} routes; use another peer for ${family}, or remove peer ${peer} first`,
  );
}

export function hasGuard(chain: readonly string[], vrf: string | undefined): boolean {
  return chain[0] === guardName(vrf);
}

/** `chainOf` gives the present export chain that a family would get. An edit of a chain keeps its guard. */
export function refuseGuardedPeer(
  { root, spec }: ResourceRequest<PeerSpec>,
  chainOf: (family: VpnFamily) => readonly string[],
): void {
  const family = spec.newVpnFamilies?.find((each) => hasGuard(chainOf(each), spec.vrf));
  if (family !== undefined) refuseBehindGuard(root, spec.address, family);
}

/** `heirsOf` gives the members that inherit a family; `list` names their export chain. */
export function refuseGuardedMembers(
  { root, spec, present }: ResourceRequest<GroupSpec>,
  list: string,
  heirsOf: (family: VpnFamily) => readonly ConfigNode[],
): void {
  for (const family of VPN_FAMILIES) {
    if (!spec.addressFamilies?.includes(family) || present?.spec?.addressFamilies?.includes(family)) continue;
    const guarded = heirsOf(family).find((peer) => hasGuard(peer.values(list), spec.vrf));
    if (guarded !== undefined) refuseBehindGuard(root, guarded.key, family);
  }
}

/** A peer or a group. */
interface Exporter {
  readonly exportPolicy?: string | readonly string[] | undefined;
  readonly exportChain?: readonly string[] | undefined;
  readonly addressFamilies?: readonly string[] | undefined;
}

/** False if the chain is the existing design of an adopted peer or group. A change to it has effects of its own. */
function choosesExports({ spec, present, existing }: ResourceRequest<Exporter>): boolean {
  if (existing === undefined) return true;
  const policies = [spec.exportChain ?? spec.exportPolicy ?? []].flat();
  const attached = [present?.spec?.exportPolicy ?? []].flat();
  const families = present?.spec?.addressFamilies;
  const addsFamily = families !== undefined && spec.addressFamilies?.some((each) => !families.includes(each)) === true;
  return addsFamily || policies.some((name) => !attached.includes(name));
}

/** `foreign` is the result of `foreignProtocols` for the chain behind the guard, if there is one. */
export function warnOfExports(
  request: ResourceRequest<Exporter>,
  chain: readonly string[],
  foreign: readonly string[],
  isGuarded: boolean,
): void {
  if (!choosesExports(request)) return;
  const { root } = request;
  const policy = `export policy ${chain.join(", ")}`;
  const named = foreign.filter((each) => each !== OTHER_PROTOCOLS);
  if (isGuarded && named.length > 0)
    root.warn(
      "exportPolicy",
      `${policy} accepts ${named.join(", ")} routes, but they are not advertised unless BGP redistributes them`,
    );
  if (!isGuarded && foreign.length > 0)
    root.warn(
      "exportPolicy",
      `${policy} applies to the whole routing table here, and may advertise ${foreign.join(", ")} routes that BGP does not redistribute`,
    );
}

/** The same policy does less behind a new guard than for the sessions without one. `chains` gives all export chains. */
export function warnOfNewGuard(
  { root, spec: { exportPolicy = "", vrf }, present }: ResourceRequest<PeerSpec>,
  foreign: readonly string[],
  chains: () => readonly (readonly string[])[],
): void {
  if (present?.spec?.exportPolicy === exportPolicy || !foreign.includes(OTHER_PROTOCOLS)) return;
  if (chains().some((chain) => chain.includes(exportPolicy) && !hasGuard(chain, vrf)))
    root.warn(
      "exportPolicy",
      `export policy ${exportPolicy} may advertise ${OTHER_PROTOCOLS} routes to other peers; this peer gets them only if BGP redistributes them`,
    );
}

/** For a chain that ends in a default of the device that accepts. */
export function warnOfOpenEnd(
  { root, present }: ResourceRequest<PeerSpec>,
  { direction, field, policy }: PeerPolicy,
  rules: readonly PolicyRule[],
): void {
  const filters = [...(present?.filters ?? []), ...(present?.session?.otherFamilies ?? [])];
  const isAttached = filters.some((each) => each.direction === direction && each.policies.includes(policy));
  if (!isAttached && !rules.some(isFinal))
    root.warn(field, `BGP routes that ${policy} does not decide are accepted here; most devices reject them`);
}

export function addsSource({ spec, present }: ResourceRequest<BgpSpec>): boolean {
  return spec.redistribute.some((source) => present?.spec?.redistribute.includes(source) !== true);
}

/** `peers` names the neighbors or groups with an export chain that does not follow `redistribute`. */
export function warnOfBypass(root: ConfigNode, peers: readonly string[]): void {
  const more = peers.length > 3 ? ` and ${String(peers.length - 3)} more` : "";
  if (peers.length > 0)
    root.warn(
      "redistribute",
      `redistribute has no effect on ${peers.slice(0, 3).join(", ")}${more}; there, only the export policy decides`,
    );
}
