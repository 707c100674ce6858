/** How a put changes the next hops of a route, on any family. */
import type { ResourceRequest } from "../family.ts";
import { type NextHop, type RouteSpec, withoutUnitZero } from "../kinds/routing.ts";
import { common } from "./common-value.ts";
import type { ConfigNode } from "./config-node.ts";
import { nameList } from "./whole-objects.ts";

type Request = ResourceRequest<RouteSpec>;

export interface PresentHop {
  readonly hop: NextHop;
  readonly node: ConfigNode;
}

export interface WantedHop {
  readonly hop: NextHop;
  /** Undefined for a new next hop. */
  readonly node: ConfigNode | undefined;
  /** Before the put: its own node, or that of the next hop which it replaces. Only for reading. */
  readonly was: ConfigNode | undefined;
  /** False for one that stays although the document does not list it. */
  readonly isListed: boolean;
}

export interface HopEdit {
  readonly wanted: readonly WantedHop[];
  /** Those that the mapping has to remove. The core deletes the others that leave, if they are marked as items. */
  readonly unwanted: readonly PresentHop[];
  /** The next hops before the put, and those of them that leave. */
  readonly before: readonly PresentHop[];
  readonly leaving: readonly PresentHop[];
}

interface Hops {
  readonly now: readonly PresentHop[];
  readonly before: readonly PresentHop[];
  /** For a family that discards through a next hop. */
  readonly discard?: NextHop;
}

/** A route cannot both forward and discard, so one replaces the other in any case. */
export function addsHops({ exclusive, spec, present }: Request): boolean {
  return (
    exclusive === false && spec.nextHops !== undefined && (present?.spec?.discard ?? present?.spec?.reject) !== true
  );
}

/** Then the route is not the resource's to delete. */
export function keepsOtherHops(request: Request): boolean {
  const { present, spec } = request;
  if (!addsHops(request) || present === undefined) return false;
  return present.spec?.nextHops?.some((hop) => !includes(spec.nextHops ?? [], hop) && stays(request, hop)) ?? true;
}

export function editHops(request: Request, { now, before, discard }: Hops): HopEdit {
  const listed = request.spec.nextHops ?? (discard === undefined ? [] : [discard]);
  const nodeIn = (hops: readonly PresentHop[], hop: NextHop): ConfigNode | undefined =>
    hops.find((each) => keyOf(each.hop) === keyOf(hop))?.node;
  const unlisted = now.filter(({ hop }) => !includes(listed, hop));
  const leaving = before.filter(({ hop }) => !includes(listed, hop) && !stays(request, hop));
  const staying = unlisted.filter(({ hop }) => stays(request, hop));
  warnOfSharedPreference(
    request,
    staying.filter(({ hop }) => !hasOwnPreference(request, hop)),
  );
  const replaced = leaving.map(({ node }) => node);
  return {
    wanted: [
      ...staying.map((each) => ({ ...each, was: each.node, isListed: false })),
      ...listed.map((hop) => {
        const node = nodeIn(now, hop);
        return { hop, node, was: nodeIn(before, hop) ?? node ?? replaced.shift(), isListed: true };
      }),
    ],
    unwanted: addsHops(request) ? [] : unlisted,
    ...{ before, leaving },
  };
}

/** For a setting of the route that the family has in each next hop, and that no document states. */
export function inheritLeaf(entry: ConfigNode, leaf: string, { was }: WantedHop, { before }: HopEdit): void {
  const value = was === undefined ? common(before.map(({ node }) => node.value(leaf))) : was.value(leaf);
  if (entry.exists(leaf)) entry.at(leaf).disown();
  else if (value !== undefined && entry.supports(leaf)) entry.carry(leaf, value);
}

/** The lowest number that is not in `taken`, to which it is added. */
export function takeIndex(taken: Set<string>): string {
  let index = 1;
  while (taken.has(String(index))) index++;
  taken.add(String(index));
  return String(index);
}

function warnOfSharedPreference({ root, spec, present }: Request, others: readonly PresentHop[]): void {
  if (others.length === 0 || spec.preference === undefined || spec.preference === present?.spec?.preference) return;
  const names = others.map(({ hop }) => keyOf(hop)).join(", ");
  root.warn(
    "preference",
    `a route has one preference, so this also changes it for ${names}; give a backup next hop its own`,
  );
}

function hasOwnPreference({ present }: Request, hop: NextHop): boolean {
  return present?.spec?.nextHops?.find((each) => keyOf(each) === keyOf(hop))?.preference !== undefined;
}

function stays(request: Request, hop: NextHop): boolean {
  return addsHops(request) && !request.dropped("nextHops").some((key) => withoutUnitZero(key) === keyOf(hop));
}

function includes(hops: readonly NextHop[], hop: NextHop): boolean {
  return hops.some((each) => keyOf(each) === keyOf(hop));
}

function keyOf({ address, interface: port }: NextHop): string {
  return [address, port && withoutUnitZero(port)].filter((each) => each !== undefined).join(" ");
}

/** A preference that all next hops share is the route's. */
export function rankedHops(hops: readonly NextHop[]): Pick<RouteSpec, "nextHops" | "preference"> {
  const preference = common(hops.map((hop) => hop.preference));
  return {
    preference,
    nextHops: hops.map((hop) => (preference === undefined ? hop : { ...hop, preference: undefined })),
  };
}

/** The value that the document gives a next hop. A value that no document gave `isInherited` from the next hops before. */
export function hopValue(
  request: Request,
  { hop, isListed }: WantedHop,
  field: "preference" | "tag",
): { value: number | undefined; isInherited: boolean } {
  const { spec, previous } = request;
  if (field === "preference" && !isListed && hasOwnPreference(request, hop))
    return { value: undefined, isInherited: true };
  const shared = (route: RouteSpec | undefined): number | undefined =>
    field === "preference" ? route?.preference : undefined;
  const earlier = previous?.nextHops?.find((each) => keyOf(each) === keyOf(hop));
  const wasGiven = (earlier === undefined && isListed ? (previous?.nextHops ?? []) : [earlier]).some(
    (each) => each?.[field] !== undefined,
  );
  const value = (isListed ? hop[field] : undefined) ?? shared(spec);
  return { value, isInherited: (value ?? shared(previous)) === undefined && !wasGiven };
}

export function refuseHopFields({ root, spec }: Request, ...fields: readonly ("preference" | "tag")[]): void {
  const given = nameList(fields.filter((field) => spec.nextHops?.some((hop) => hop[field] !== undefined)));
  if (given !== undefined)
    root.refuse("UnsupportedField", "nextHops", `the device's model has no ${given} for one next hop`);
}
