/** What a change's configuration takes away. The live tables then show what depends on it. */
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { Reach } from "../../plan/documents/health-check.ts";
import type { PrefixLimit, Removals } from "../../plan/state/predict-losses.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import { blocksOf } from "../links/config-lines.ts";
import { type LinkFacts, runsIgp } from "../links/facts.ts";
import { readFacts } from "../links/read-facts.ts";
import type { Setting } from "./changed-settings.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** On EOS, a limit of 0 is none. */
const LIMIT = /(?<!no )neighbor (?<peer>\S+) maximum-(?:prefix|routes) (?<most>[1-9]\d*)(?!.*warning-only)/u;
const SHARED_GATEWAY = /^(?:vrrp|standby|glbp|hsrp|ip(?:v6)? (?:virtual-router|address virtual)) /u;
/** The routing protocols that `runsIgp` does not know. */
const OTHER_IGP = /^(?:(?:ipv6 ospf6?|ospfv3) (?:\S+ )*area|ip(?:v6)? (?:router )?eigrp) /u;
const UNFILTERED_SOURCE = /^redistribute (static|bgp|isis|rip|eigrp)\b(?!.* route-map )/u;

export function prefixLimits(settings: readonly Setting[]): readonly PrefixLimit[] {
  return settings.flatMap(({ words, written }) => {
    const { peer, most } = LIMIT.exec(words)?.groups ?? {};
    if (written === undefined || peer === undefined) return [];
    const session = sessionKey({ peer, vrf: / vrf (\S+)/u.exec(words)?.[1] });
    return { session, family: /address-family (\S+)/u.exec(words)?.[1] ?? "ipv4", most: Number(most) };
  });
}

/** A mistyped mask leaves the hosts in the rest of the subnet without a route. */
export function narrowedSubnets(change: PlannedChange, touched: readonly string[]): Removals["narrowed"] {
  if (touched.length === 0) return [];
  const subnetsOf = (side: "before" | "after"): ReadonlyMap<string, readonly string[]> => {
    const ports = readFacts(change[side], change.profile).ports.filter(({ name }) => touched.includes(name));
    return new Map(ports.map(({ name, addresses }) => [name, addresses.map(canonicalPrefix)]));
  };
  const after = subnetsOf("after");
  return [...subnetsOf("before")].flatMap(([port, subnets]) => {
    const kept = after.get(port) ?? [];
    const isNarrowed = (prefix: string): boolean =>
      kept.some((each) => prefixContains(prefix, each)) && !kept.some((each) => prefixContains(each, prefix));
    return subnets.filter(isNarrowed).map((prefix) => ({ port, prefix }));
  });
}

/** The subnets of the enabled ports after the change. One that only moves to another port is not lost. */
export function keptSubnets({ after, profile }: PlannedChange): ReadonlySet<string> {
  const enabled = readFacts(after, profile).ports.filter((port) => port.enabled);
  return new Set(enabled.flatMap(({ addresses }) => addresses.map(canonicalPrefix)));
}

/** A port with a routing protocol, a BGP peer or a shared gateway address may join the subnet of another router. */
export function newSubnets(change: PlannedChange, touched: readonly string[]): Removals["subnets"] {
  if (touched.length === 0) return [];
  const { ports, peers, hidesVrfs } = readFacts(change.after, change.profile);
  // A disabled port counts: it may be the standby for another router's.
  const earlier = readFacts(change.before, change.profile).ports;
  const had = new Set(earlier.flatMap(({ addresses }) => addresses.map(canonicalPrefix)));
  const hasPeer = (prefix: string, own: string): boolean =>
    peers.some(
      ({ address, port }) =>
        port === undefined &&
        /[.:]/u.test(address) &&
        !own.startsWith(`${address}/`) &&
        prefixContains(prefix, address),
    );
  const hostPorts = ports.filter((port) => port.enabled && touched.includes(port.name) && !runsIgp(port));
  const added = hostPorts.flatMap((port) =>
    port.addresses.flatMap((address) => {
      const prefix = canonicalPrefix(address);
      if (had.has(prefix) || hasPeer(prefix, address)) return [];
      return { port: port.name, prefix, vrf: port.vrf, hidesVrf: hidesVrfs };
    }),
  );
  if (added.length === 0) return [];
  const shared = blocksOf(change.after).filter((block) => block.has(SHARED_GATEWAY) || block.has(OTHER_IGP));
  return added.filter(({ port }) => !shared.some(({ header }) => header === `interface ${port}`));
}

/** Only for a router with one OSPF process, outside any VRF. */
export function stubbedSources(
  { before, after, profile }: PlannedChange,
  { stubsArea }: Partial<Reach>,
): Removals["stubbed"] {
  if (stubsArea !== true) return [];
  const hasOtherArea = ({ ports }: LinkFacts): boolean => ports.some(({ ospf }) => ospf && ospf.areaType !== "stub");
  if (!hasOtherArea(readFacts(before, profile)) || hasOtherArea(readFacts(after, profile))) return [];
  const [process, ...others] = blocksOf(after).filter(({ header }) => /^router ospf(?: |$)/u.test(header));
  if (process === undefined || others.length > 0 || process.header.includes(" vrf ")) return [];
  return process.values(UNFILTERED_SOURCE);
}
