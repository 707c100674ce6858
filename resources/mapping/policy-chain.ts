/** A peer's chain of import or export policies during a put. */
import type { ResourceRequest } from "../family.ts";
import type { Direction, PeerDocument, PeerPolicy, PeerSpec } from "../kinds/bgp.ts";
import type { ConfigNode } from "./config-node.ts";
import { allOf } from "../kinds/fields.ts";

type Request = ResourceRequest<PeerSpec>;

export function isAddedPolicy(name: string): boolean {
  return /^tenure-(?:accept|accept-bgp|import)$/u.test(name) || followsRedistribution(name);
}

/** A BGP resource keeps these policies up to date, so no other document may state them. */
export function followsRedistribution(name: string): boolean {
  return /^tenure-(?:export|guard)-/u.test(name);
}

/**
 * The policies of `chain` that stay beside that of the spec. It replaces the one that the previous document named.
 * Without `exclusive`, it replaces the others only where the device takes one policy.
 */
export function keptPolicies(
  request: Request,
  wanted: PeerPolicy,
  chain: readonly string[],
  takesSeveral: boolean,
): string[] {
  const [{ root, previous, exclusive }, { direction, field, policy }] = [request, wanted];
  const kept =
    (exclusive ?? !takesSeveral) ? [] : chain.filter((name) => name !== policy && name !== previous?.[field]);
  // Readers leave out the policies that the mappings add.
  if (isAddedPolicy(policy)) root.deviates(field);
  const remedy = "give exclusive: true to replace";
  if (kept.length > 0 && !takesSeveral)
    root.refuse("UnsupportedField", field, `the device takes one ${direction} policy; ${remedy} ${kept.join(", ")}`);
  else if (kept.length > 0) {
    const next = chain.includes(policy) ? undefined : followerOf(request, wanted, kept);
    const placed = chain.flatMap((name) => (name === next ? [policy, name] : name));
    const result = [...new Set([...placed, policy])].filter((name) => name === policy || kept.includes(name));
    const outcome = "and the first policy that accepts or rejects a route decides";
    // An override that took the policy away stays until a repair, so the put does not add it.
    const isAdded = !chain.includes(policy) && (request.isRepair === true || previous?.[field] !== policy);
    const isUnrequested = exclusive === undefined && isAdded;
    root.deviates(field);
    root.warn(
      field,
      `the ${direction} chain is ${result.join(", ")}, ${outcome}; ${remedy} it`,
      isUnrequested ? `if that chain is intended, list it in ${field}, or give exclusive: false` : undefined,
    );
  }
  return kept;
}

function presentChains(
  { present }: Pick<ResourceRequest<unknown>, "present">,
  { direction }: Pick<PeerPolicy, "direction">,
): (readonly string[])[] {
  const filters = [...(present?.filters ?? []), ...(present?.session?.otherFamilies ?? [])];
  return filters.filter((each) => each.direction === direction).map(({ policies }) => policies);
}

/** A policy takes the place of the one that it replaces. This is the first of `staying` behind that place. */
function followerOf(request: Request, wanted: PeerPolicy, staying: readonly string[]): string | undefined {
  const replaced = request.previous?.[wanted.field] ?? "";
  return presentChains(request, wanted)
    .filter((chain) => chain.includes(replaced) && !chain.includes(wanted.policy))
    .flatMap((chain) => chain.slice(chain.indexOf(replaced) + 1))
    .find((name) => staying.includes(name));
}

/**
 * Puts the policy into the leaf or leaf-list `list`, in place of the entries that are not `staying`. The rules for
 * exclusive lists decide about those that reach an exclusive chain later.
 */
export function setChain(request: Request, wanted: PeerPolicy, list: ConfigNode, staying: readonly string[]): void {
  const { field, policy } = wanted;
  const follower = request.exclusive === true ? undefined : followerOf(request, wanted, staying);
  const next = list.entries("").find(({ key }) => key === follower);
  if (next === undefined) list.set("", policy, field);
  else list.for(field).setBefore(policy, next);
  if (request.exclusive === true) list.for(field).exclusive([""]);
  else for (const entry of list.entries("")) if (entry.key !== policy && !staying.includes(entry.key)) entry.drop();
}

/** The chain that the peer inherits does what the spec asks, so the peer needs none of its own. */
export function mayInherit(request: Request, wanted: PeerPolicy, chain: readonly string[]): boolean {
  const isReplaced = (name: string): boolean =>
    name !== wanted.policy && (request.exclusive === true || name === request.previous?.[wanted.field]);
  const inherits = chain.includes(wanted.policy) && !chain.some(isReplaced);
  if (inherits) keptPolicies(request, wanted, chain, true);
  else if (request.exclusive === false)
    refuseOverride(
      request,
      wanted,
      chain.filter((name) => name !== wanted.policy && !isReplaced(name)),
    );
  return inherits;
}

/** A policy of the peer replaces the inherited ones, so it cannot add to them. */
function refuseOverride(request: Request, wanted: PeerPolicy, inherited: readonly string[]): void {
  const lost = inherited.filter((name) => presentChains(request, wanted).flat().includes(name));
  if (lost.length === 0) return;
  const message = `the peer would no longer inherit ${wanted.direction} policy ${lost.join(", ")}`;
  request.root.refuse("UnsupportedField", wanted.field, `${message}; change its group, or give exclusive: true`);
}

/** For a field that states the whole chain. With `exclusive: false` it must name every policy that others put there. */
export function refuseLostPolicies(
  { root, spec, previous, present, exclusive }: ResourceRequest<Pick<PeerDocument, `${Direction}Policy`>>,
  direction: Direction,
): void {
  const field = `${direction}Policy` as const;
  if (exclusive !== false || spec[field] === undefined) return;
  const known = [...allOf(spec[field]), ...allOf(previous?.[field])];
  const attached = present?.filters && presentChains({ present }, { direction }).flat();
  const lost = [...new Set(attached ?? allOf(present?.spec?.[field]))].filter((name) => !known.includes(name));
  const isUnknown = attached === undefined && present?.unreadFields?.[field] !== undefined;
  if (lost.length === 0 && !isUnknown) return;
  const replaced = isUnknown
    ? "may replace policies that are inherited or differ by address family"
    : `would replace ${lost.join(", ")}`;
  const remedy = isUnknown ? "remove exclusive: false" : "list the whole chain, or remove exclusive: false";
  root.refuse("InvalidArgument", field, `${field} ${replaced}; ${remedy}`);
}
