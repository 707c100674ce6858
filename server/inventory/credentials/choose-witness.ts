/**
 * Chooses the device whose reply best tells a wrong credential from broken devices. Devices that break together usually
 * share a site or have similar names. So it prefers another site, and then the greatest distance in name order:
 *
 *     r1  r2  r3  r4  r5  r6  r7      r2 and r3 have rejected the credential
 *      1   0   0   1   2   3   4      r7 is the witness
 */
import type { CredentialState, Target } from "./credential-state.ts";

/** A command that names only a few devices may name exactly the broken ones. */
const MIN_CANDIDATES = 5;
const NAME_ORDER = new Intl.Collator("en", { numeric: true });

export interface Witness<T> {
  readonly target: T;
  /** It was chosen among many, and is not next to a device that has rejected the credential. */
  readonly isIndependent: boolean;
}

export function chooseWitness<T extends Target>(
  { rejectedBy, sites = [] }: CredentialState,
  candidates: readonly T[],
): Witness<T> | undefined {
  const names = new Set(candidates.map(({ device }) => device));
  const distances = distancesFrom(new Set(rejectedBy), names);
  const distanceOf = ({ device }: T): number => distances.get(device) ?? 0;
  const elsewhere = candidates.filter(({ site }) => !sites.includes(site));
  const preferred = elsewhere.length > 0 ? elsewhere : candidates;
  const [target] = [...preferred].sort((left, right) => distanceOf(right) - distanceOf(left));
  return target && { target, isIndependent: names.size >= MIN_CANDIDATES && distanceOf(target) > 1 };
}

function distancesFrom(origins: ReadonlySet<string>, others: ReadonlySet<string>): ReadonlyMap<string, number> {
  const names = [...origins, ...others].sort(NAME_ORDER.compare);
  const distances = new Map<string, number>();
  for (const direction of [names, [...names].reverse()]) {
    let distance = names.length;
    for (const name of direction) {
      distance = origins.has(name) ? 0 : distance + 1;
      distances.set(name, Math.min(distance, distances.get(name) ?? distance));
    }
  }
  return distances;
}
