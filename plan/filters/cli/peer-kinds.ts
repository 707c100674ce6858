/** The external and internal peers of a CLI device. */
import { getOrCreate } from "../../../model/grouped.ts";
import { peerKey } from "../../cli/policy/channels.ts";
import type { PeerScope, PolicyLine } from "../../cli/policy/policy-lines.ts";
import type { RoutingPolicy } from "../../cli/policy/routing-policy.ts";
import type { Sides } from "../sides.ts";

const linesByPeer = new WeakMap<RoutingPolicy, ReadonlyMap<string, readonly PolicyLine[]>>();

/** Those of the peer, then those of its group. The groups of an EOS router also apply in its VRFs. */
export function peerLines(policy: RoutingPolicy, scope: PeerScope): readonly PolicyLine[] {
  const byPeer = getOrCreate(linesByPeer, policy, () =>
    Map.groupBy(policy.lines.values(), (line) => peerKey(line.scope)),
  );
  const group = policy.groupOf(scope);
  const routers = new Set([scope.router, scope.router.replace(/ > vrf \S+$/u, "")]);
  const groups = group === undefined ? [] : Array.from(routers, (router) => ({ router, peer: group }));
  return [scope, ...groups].flatMap((each) => byPeer.get(peerKey(each)) ?? []);
}

/** Undefined if its lines do not tell, as with a session template. */
export function isExternalPeer(policy: RoutingPolicy, scope: PeerScope): boolean | undefined {
  const stated = (setting: RegExp): string | undefined =>
    peerLines(policy, scope)
      .values()
      .map(({ text }) => setting.exec(text)?.[1])
      .find((value) => value !== undefined);
  const remote = stated(/ remote-as (\S+)/u);
  if (remote === "internal" || remote === "external") return remote === "external";
  const theirs = asNumber(remote);
  const own = asNumber(stated(/ local-as (\S+)/u) ?? scope.router.split(" ")[2]);
  return theirs === undefined || own === undefined ? undefined : theirs !== own;
}

/** A group is no peer. */
export function isNewPeer({ before, after }: Sides<RoutingPolicy>, scope: PeerScope): boolean {
  return after.peerLine(scope) !== undefined && peerLines(before, scope).length === 0;
}

/** A new internal peer normally has no filter. It lacks one only if its siblings all have one. */
export function isPlainInternalPeer(
  { before, after }: Sides<RoutingPolicy>,
  scope: PeerScope,
  direction: string,
): boolean {
  if (isExternalPeer(after, scope) !== false || after.boundTo(scope, direction).length > 0) return false;
  // A route reflector may filter its other internal peers, and not its clients.
  const kindIn = (policy: RoutingPolicy, peer: PeerScope): string =>
    [policy.groupOf(peer), peerLines(policy, peer).some(({ text }) => text.endsWith(" route-reflector-client"))].join();
  const names = new Set(before.lines.values().map((line) => line.scope.peer));
  const siblings = Array.from(names, (peer) => ({ ...scope, peer })).filter(
    (each) =>
      before.isConfigured(each) &&
      isExternalPeer(before, each) === false &&
      kindIn(before, each) === kindIn(after, scope),
  );
  return siblings.length === 0 || siblings.some((each) => before.boundTo(each, direction).length === 0);
}

function asNumber(text = ""): number | undefined {
  const { high = "0", low } = /^(?:(?<high>\d+)\.)?(?<low>\d+)$/u.exec(text)?.groups ?? {};
  return low === undefined ? undefined : Number(high) * 2 ** 16 + Number(low);
}
