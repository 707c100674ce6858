/** A peer's chain of import or export policies during a put. */
import type { ResourceRequest } from "../family.ts";
import type { PeerPolicy, PeerSpec } from "../kinds/bgp.ts";
import type { ConfigNode } from "./config-node.ts";

type Request = ResourceRequest<PeerSpec>;

export function isAddedPolicy(name: string): boolean {
  return /^tenure-(?:accept|accept-bgp|import|(?:export|guard)-.*)$/u.test(name);
}

/**
 * The policies of `chain` that stay beside that of the spec. It replaces the one that the previous document named.
 * Without `exclusive`, it replaces the others only where the device takes one policy.
 */
export function keptPolicies(
  { root, previous, exclusive }: Request,
  { direction, field, policy }: PeerPolicy,
  chain: readonly string[],
  takesSeveral: boolean,
): string[] {
  const kept =
    (exclusive ?? !takesSeveral) ? [] : chain.filter((name) => name !== policy && name !== previous?.[field]);
  // Readers leave out the policies that the mappings add.
  if (isAddedPolicy(policy)) root.deviates(field);
  const remedy = "give exclusive: true to replace";
  if (kept.length > 0 && !takesSeveral)
    root.refuse("UnsupportedField", field, `the device takes one ${direction} policy; ${remedy} ${kept.join(", ")}`);
  else if (kept.length > 0) {
    const result = [...new Set([...chain, policy])].filter((name) => name === policy || kept.includes(name));
    const outcome = "and the first policy that accepts or rejects a route decides";
    root.deviates(field, `the ${direction} chain is ${result.join(", ")}, ${outcome}; ${remedy} it`);
  }
  return kept;
}

/**
 * Puts the policy into the leaf or leaf-list `list`, in place of the entries that are not `staying`. The rules for
 * exclusive lists decide about those that reach an exclusive chain later.
 */
export function setChain(
  request: Request,
  { field, policy }: PeerPolicy,
  list: ConfigNode,
  staying: readonly string[],
): void {
  list.set("", policy, field);
  if (request.exclusive === true) list.for(field).exclusive([""]);
  else for (const entry of list.entries("")) if (entry.key !== policy && !staying.includes(entry.key)) entry.drop();
}

/** The chain that the peer inherits does what the spec asks, so the peer needs none of its own. */
export function mayInherit(request: Request, wanted: PeerPolicy, chain: readonly string[]): boolean {
  const isReplaced = (name: string): boolean =>
    name !== wanted.policy && (request.exclusive === true || name === request.previous?.[wanted.field]);
  if (!chain.includes(wanted.policy) || chain.some(isReplaced)) return false;
  keptPolicies(request, wanted, chain, true);
  return true;
}
