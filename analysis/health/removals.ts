/** What a change's configuration takes away. The live tables then show what depends on it. */
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { PrefixLimit, Removals } from "../../plan/state/predict-losses.ts";
import { sessionKey } from "../../plan/state/totals.ts";
import { readFacts } from "../links/read-facts.ts";
import type { Setting } from "./changed-settings.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** On EOS, a limit of 0 is none. */
const LIMIT = /(?<!no )neighbor (?<peer>\S+) maximum-(?:prefix|routes) (?<most>[1-9]\d*)(?!.*warning-only)/u;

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
