/** A peer's chain of import or export policies during a put. */
import type { ResourceRequest } from "../family.ts";
import type { PeerPolicy, PeerSpec } from "../kinds/bgp.ts";

export interface ChainEdit {
  /** The other policies that stay in the chain. */
  readonly kept: readonly string[];
  readonly replaced: readonly string[];
}

/**
 * `chain` has the policies at the place where the spec's policy goes. It replaces the one that the previous document
 * named. Without `exclusive`, it replaces the others only where the device takes one policy.
 */
export function editChain(
  { root, previous, exclusive }: ResourceRequest<PeerSpec>,
  { direction, field, policy }: PeerPolicy,
  chain: readonly string[],
  takesSeveral: boolean,
): ChainEdit {
  const others = chain.filter((name) => name !== policy);
  const kept = (exclusive ?? !takesSeveral) ? [] : others.filter((name) => name !== previous?.[field]);
  const remedy = "give exclusive: true to replace";
  if (kept.length > 0 && !takesSeveral)
    root.refuse("UnsupportedField", field, `the device takes one ${direction} policy; ${remedy} ${kept.join(", ")}`);
  else if (kept.length > 0) {
    const result = [...new Set([...chain, policy])].filter((name) => name === policy || kept.includes(name));
    const outcome = "and the first policy that accepts or rejects a route decides";
    root.deviates(field, `the ${direction} chain is ${result.join(", ")}, ${outcome}; ${remedy} it`);
  }
  return { kept, replaced: others.filter((name) => !kept.includes(name)) };
}

/** The chain that the peer inherits does what the spec asks, so the peer needs none of its own. */
export function mayInherit(request: ResourceRequest<PeerSpec>, wanted: PeerPolicy, chain: readonly string[]): boolean {
  const isReplaced = (name: string): boolean =>
    name !== wanted.policy && (request.exclusive === true || name === request.previous?.[wanted.field]);
  if (!chain.includes(wanted.policy) || chain.some(isReplaced)) return false;
  editChain(request, wanted, chain, true);
  return true;
}
