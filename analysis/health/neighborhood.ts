/** The neighbors that the state check of a plan reads, and what it expects at the far ends of their links. */
import { getOrCreate } from "../../model/grouped.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import type { Reach } from "../../plan/documents/health-check.ts";
import { compareNames } from "../../plan/review/device-ranges.ts";
import { type Subjects, isPartOf } from "../../plan/state/expected-state.ts";
import { PrefixNames } from "../../plan/state/prefix-names.ts";
import { MOST_NEIGHBORS, type SharedReach, isSamePort, ownReach, sharedReach } from "../../plan/state/reach.ts";
import { statedOn } from "../../plan/state/stated-losses.ts";
import { type Link, type LinkEnd, type LinkedDevice, isLoopback, withoutLength } from "../links/find-links.ts";
import { sessionOf } from "./change-reach.ts";

/** A device whose change is checked. */
export interface CheckedDevice {
  /** The ports and sessions whose loss the plan lists. */
  readonly down: Subjects;
  /** The `except` of its check. */
  readonly except: readonly string[];
  readonly deletedPrefixes: readonly string[];
  readonly reach?: Reach;
}

/** A checked device or one of its neighbors. */
export interface Surroundings {
  readonly name: string;
  /** Ids. Only a checked device has them. */
  readonly neighbors: readonly string[];
  /** Those of them that change the other end of a link together with it. Absent if there are none. */
  readonly partners?: readonly string[] | undefined;
  /** Its ends of those links. */
  readonly ports: readonly string[];
  /** The ids of the devices at the other ends, by their addresses. */
  readonly peers: Readonly<Record<string, string>>;
  /** The AS numbers of the external peers that it keeps. */
  readonly externalAs: readonly number[];
  /** What goes down with the other end. */
  readonly down: Subjects;
  /** Those of them whose other end the request states. This device may lose what only they supply. */
  readonly stated: readonly string[];
  /** Its own change, if it has one. The transaction of a neighbor may read it during that change. */
  readonly change?:
    | (Pick<CheckedDevice, "down" | "deletedPrefixes"> & Pick<Reach, "opens" | "removesVrfs">)
    | undefined;
}

export interface Neighborhood {
  /** By id. */
  readonly devices: Readonly<Record<string, Surroundings>>;
  /** The subnets of the links that the plan shuts down, removes or renumbers. No device needs a route to them. */
  readonly prefixes: readonly string[];
  /** The prefixes that every checked device deletes. They cannot be moving from one to another. */
  readonly deletedEverywhere: readonly string[];
  readonly reach: SharedReach;
}

interface Network {
  readonly links: readonly Link[];
  readonly devices: ReadonlyMap<string, LinkedDevice>;
}

interface Draft extends Pick<Surroundings, "name"> {
  readonly neighbors: Set<string>;
  readonly partners: Set<string>;
  readonly ports: Set<string>;
  readonly peers: Map<string, string>;
  readonly interfaces: Set<string>;
  readonly sessions: Set<string>;
  readonly stated: Set<string>;
}

export function neighborhoodOf(
  { links, devices }: Network,
  checked: ReadonlyMap<string, CheckedDevice>,
  expectLoss: readonly string[] = [],
): Neighborhood {
  const drafts = new Map<string, Draft>();
  const draftOf = ({ device, name }: LinkEnd): Draft =>
    getOrCreate(drafts, device, () => ({
      name,
      neighbors: new Set(),
      partners: new Set(),
      ports: new Set(),
      peers: new Map(),
      interfaces: new Set(),
      sessions: new Set(),
      stated: new Set(),
    }));
  const prefixes = new Set<string>();
  for (const { kind, near, far } of links) {
    draftOf(near).neighbors.add(far.device);
    if (kind !== "bgp" && [near, far].every((end) => changesAtOnce(end, checked.get(end.device))))
      draftOf(near).partners.add(far.device);
    const isDown = [near, far].some((end) => mayGoDown(end, checked.get(end.device), expectLoss));
    for (const [own, other] of [
      [near, far],
      [far, near],
    ] as const) {
      const draft = draftOf(own);
      const loopbacks =
        devices
          .get(other.device)
          ?.facts.ports.filter(isLoopback)
          .flatMap((port) => port.addresses) ?? [];
      for (const address of [...other.addresses, ...loopbacks]) draft.peers.set(withoutLength(address), other.device);
      if (own.peer !== undefined) draft.peers.set(own.peer.address, other.device);
      if (kind !== "bgp") draft.ports.add(own.port.name);
      if (isDown && own.peer !== undefined) draft.sessions.add(sessionOf(own.peer));
      else if (isDown) draft.interfaces.add(own.port.name);
      if (isStated(other, statedOn(other.name, expectLoss)))
        draft.stated.add(own.peer ? sessionOf(own.peer) : own.port.name);
    }
    const deleted = new PrefixNames(checked.get(near.device)?.deletedPrefixes);
    const own = kind === "subnet" ? [...near.addresses, ...far.addresses].flatMap(prefixesOf) : [];
    for (const prefix of own) if (isDown || deleted.has(prefix, near.port.vrf)) prefixes.add(prefix);
  }
  for (const [id, { down }] of checked)
    for (const prefix of transitPrefixes(devices.get(id), down)) prefixes.add(prefix);
  const [first = new Set<string>(), ...others] = checked
    .values()
    .map(({ deletedPrefixes }) => new Set(deletedPrefixes));
  return {
    devices: Object.fromEntries(
      [...drafts].map(([id, draft]) => [id, surroundingsOf(draft, devices.get(id), checked.get(id))]),
    ),
    prefixes: [...prefixes].sort(),
    deletedEverywhere: [...others.reduce((common, each) => common.intersection(each), first)],
    reach: sharedReach([...checked.values()].map(({ reach }) => reach)),
  };
}

/** Of a transaction that changes these devices: the ids of the neighbors that it reads, and of those beyond the limit. */
export function neighborsOf(
  neighborhood: Neighborhood | undefined,
  changed: readonly string[],
): { readonly read: readonly string[]; readonly unchecked: readonly string[] } {
  const { devices = {} } = neighborhood ?? {};
  const nameOf = (id: string): string => devices[id]?.name ?? id;
  const all = new Set(changed.flatMap((id) => devices[id]?.neighbors ?? [])).difference(new Set(changed));
  const sorted = [...all].sort((a, b) => compareNames(nameOf(a), nameOf(b)));
  return { read: sorted.slice(0, MOST_NEIGHBORS), unchecked: sorted.slice(MOST_NEIGHBORS) };
}

/** With in-band management, the write to the other end could cut Tenure's session in the middle of its own. */
function changesAtOnce({ port }: LinkEnd, change: CheckedDevice | undefined): boolean {
  const { ports = [], isInBand = false } = change?.reach ?? {};
  return !isInBand && ports.some((name) => isSamePort(name, port.name));
}

/** A subnet for two addresses is a link's own, also if its far end is not managed. A larger one may have hosts. */
function transitPrefixes(device: LinkedDevice | undefined, { interfaces }: Subjects): readonly string[] {
  const isPointToPoint = (address: string): boolean =>
    (address.includes(":") ? /\/12[67]$/u : /\/3[01]$/u).test(address);
  return (device?.facts.ports ?? [])
    .filter((port) => !isLoopback(port) && interfaces.some((name) => isPartOf(port.name, name)))
    .flatMap(({ addresses }) => addresses.filter(isPointToPoint).flatMap(prefixesOf));
}

/** A session between loopbacks outlives any one link, so only a port that has its subnet takes it down. */
function mayGoDown(end: LinkEnd, change: CheckedDevice | undefined, expectLoss: readonly string[]): boolean {
  const { name, port, peer, addresses } = end;
  const subnets = new PrefixNames(expectLoss);
  if (!isLoopback(port) && addresses.some((each) => subnets.has(canonicalPrefix(each), port.vrf))) return true;
  const listed = peer === undefined ? change?.down.interfaces : change?.down.sessions;
  return isStated(end, [...statedOn(name, expectLoss), ...(change?.except ?? []), ...(listed ?? [])]);
}

function isStated({ port, peer }: LinkEnd, names: readonly string[]): boolean {
  return names.some((each) => isPartOf(port.name, each) || (peer !== undefined && each === sessionOf(peer)));
}

/** An address has a route to its subnet, and one to itself. */
function prefixesOf(address: string): readonly string[] {
  return [address, `${withoutLength(address)}/${address.includes(":") ? "128" : "32"}`].map(canonicalPrefix);
}

function surroundingsOf(
  { name, neighbors, partners, ports, peers, interfaces, sessions, stated }: Draft,
  device: LinkedDevice | undefined,
  change: CheckedDevice | undefined,
): Surroundings {
  const kept = (device?.facts.peers ?? []).filter(
    (peer) => peer.enabled && !change?.down.sessions.includes(sessionOf(peer)),
  );
  const externalAs = kept.flatMap(({ peerAs, localAs }) =>
    typeof peerAs === "number" && peerAs !== localAs ? peerAs : [],
  );
  return {
    name,
    neighbors: [...neighbors].sort(),
    ...(partners.size > 0 && { partners: [...partners].sort() }),
    ports: [...ports].sort(),
    peers: Object.fromEntries(peers),
    externalAs: [...new Set(externalAs)],
    down: { interfaces: [...interfaces].sort(), sessions: [...sessions].sort() },
    stated: [...stated].sort(),
    ...(change && { change: ownChange(change) }),
  };
}

function ownChange({ down, deletedPrefixes, reach }: CheckedDevice): Surroundings["change"] {
  return { down, deletedPrefixes, ...ownReach(reach) };
}
