/** The next hops and BGP peers that a change leaves without a connected subnet. They name no interface, so no reference breaks. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { appendTo } from "../../model/grouped.ts";
import { addressBits } from "../../model/values/address-bits.ts";
import { ipAddress, splitPrefix } from "../kinds/fields.ts";
import type { InterfaceSpec } from "../kinds/interface.ts";
import { listed } from "../spec-differences.ts";
import type { ConfigChange, DeviceObject } from "./config-change.ts";
import { labelOf, missing } from "./wording.ts";

type Port = DeviceObject<InterfaceSpec>;

interface Subnet {
  readonly port: Port;
  readonly vrf: string | undefined;
  readonly prefix: string;
}

interface SubnetUser {
  readonly label: string;
  readonly vrf: string | undefined;
  readonly address: string;
}

/** By the interface that had the subnet, as `touched` gives it before the change. */
export type LostSubnets = ReadonlyMap<DeviceObject, readonly SubnetUser[]>;

export function lostSubnets(change: ConfigChange): LostSubnets {
  const { before, after } = change.touched("Interface");
  const lost = before === after ? [] : [...before].flatMap(([key, port]) => subnetsLostBy(port, after.get(key)));
  const byPort = new Map<DeviceObject, SubnetUser[]>();
  if (lost.length === 0) return byPort;
  const earlierPort = portFinder(lost);
  const affected = subnetUsers(change).filter((user) => earlierPort(user) !== undefined);
  if (affected.length === 0) return byPort;
  const remainingPort = portFinder([...change.of("Interface").after.values()].flatMap(subnetsOf));
  for (const user of affected) {
    const port = earlierPort(user);
    if (port !== undefined && remainingPort(user) === undefined) appendTo(byPort, port, user);
  }
  return byPort;
}

export function lostSubnetEffect(users: readonly SubnetUser[]): CodedText {
  const labels = users.map(({ label }) => label);
  return coded("lost-subnet", [labels], `no connected subnet remains for ${usersText(users)}`);
}

export function usersText(users: readonly SubnetUser[]): string {
  return listed(users.map(({ label }) => label));
}

function prefixesOf({ spec }: Port): readonly string[] {
  // Every link has the link-local subnet.
  return spec === undefined ? [] : [...spec.ipv4, ...spec.ipv6].filter((prefix) => !prefix.startsWith("fe80:"));
}

function subnetsOf(port: Port): readonly Subnet[] {
  return prefixesOf(port).map((prefix) => ({ port, vrf: port.spec?.vrf, prefix }));
}

/** An interface that can no longer be read may still have its subnets. */
function subnetsLostBy(port: Port, next: Port | undefined): readonly Subnet[] {
  if (next !== undefined && next.spec === undefined) return [];
  const kept = next !== undefined && next.spec?.vrf === port.spec?.vrf ? prefixesOf(next) : [];
  return missing(prefixesOf(port), kept).map((prefix) => ({ port, vrf: port.spec?.vrf, prefix }));
}

/** A next hop with an interface needs no subnet. */
function subnetUsers(change: ConfigChange): readonly SubnetUser[] {
  const hops = [...change.of("StaticRoute").after.values()].flatMap((route) =>
    (route.spec?.nextHops ?? []).flatMap(({ address, interface: port }) =>
      address === undefined || port !== undefined
        ? []
        : { label: `next hop ${address} of ${labelOf("StaticRoute", route)}`, vrf: route.vrf, address },
    ),
  );
  const peers = [...change.of("BGPPeer").after.values()]
    .filter(({ name }) => ipAddress.safeParse(name).success)
    .map((peer) => ({ label: labelOf("BGPPeer", peer), vrf: peer.vrf, address: peer.name }));
  return [...hops, ...peers];
}

/** Looks an address up once for each prefix length in use. */
function portFinder(subnets: readonly Subnet[]): (user: SubnetUser) => Port | undefined {
  const keyOf = (vrf: string | undefined, bits: string, length: number): string =>
    `${vrf ?? ""} ${String(bits.length)} ${bits.slice(0, length)}`;
  const ports = new Map<string, Port>();
  const lengths = new Set<number>();
  for (const { port, vrf, prefix } of subnets) {
    const { address, length } = splitPrefix(prefix);
    ports.set(keyOf(vrf, addressBits(address), length), port);
    lengths.add(length);
  }
  return ({ vrf, address }) => {
    const bits = addressBits(address);
    return [...lengths].flatMap((length) => ports.get(keyOf(vrf, bits, length)) ?? [])[0];
  };
}
