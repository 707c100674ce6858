/** The settings of a device that must agree with those of its neighbors. A value that is not known is undefined. */
import type { AdjacencySettings } from "../../resources/family.ts";
import type { Switchport } from "../../resources/kinds/interface.ts";
import type { LagSpec } from "../../resources/kinds/lag.ts";
import type { Value } from "../../model/value.ts";

export interface LinkFacts {
  /** Those with an address or an adjacency. */
  readonly ports: readonly PortFacts[];
  /** The rest, such as trunks. Only a cable shows their far end. */
  readonly otherPorts?: readonly PortFacts[] | undefined;
  readonly peers: readonly PeerFacts[];
  /** The configuration does not show which VRF a port is in, as with FRR. */
  readonly hidesVrfs?: true | undefined;
}

export interface LinkedDevice {
  /** Its id. */
  readonly device: string;
  readonly name: string;
  readonly facts: LinkFacts;
}

export interface PortFacts {
  /** Without a unit 0. */
  readonly name: string;
  readonly vrf?: string | undefined;
  readonly enabled: boolean;
  /** ADDRESS/LENGTH, without link-local and anycast addresses. */
  readonly addresses: readonly string[];
  readonly tag?: number | undefined;
  readonly mtu?: number | undefined;
  readonly lacp?: LagSpec["lacp"];
  /** Only of a LAG. */
  readonly members?: readonly string[] | undefined;
  readonly switchport?: Switchport | undefined;
  /** These two are absent on a passive interface. */
  readonly ospf?: OspfFacts | undefined;
  readonly isis?: IsisFacts | undefined;
}

export interface OspfFacts extends AdjacencySettings {
  /** As a dotted quad. */
  readonly area: string;
  readonly keys?: readonly Secret[] | undefined;
}

export interface IsisFacts {
  readonly levels: readonly number[];
  readonly areas?: readonly string[] | undefined;
  readonly network?: string | undefined;
  readonly keys?: readonly Secret[] | undefined;
}

export interface PeerFacts {
  /** For an unnumbered peer, the name of its port. */
  readonly address: string;
  /** Only of an unnumbered peer. */
  readonly port?: string | undefined;
  readonly vrf?: string | undefined;
  readonly enabled: boolean;
  /** The AS number that the peer sees. */
  readonly localAs?: number | undefined;
  readonly peerAs?: number | "external" | undefined;
  readonly families?: readonly string[] | undefined;
  /** Empty without a password. */
  readonly keys?: readonly Secret[] | undefined;
}

export interface Secret {
  /** The key ID that both ends share. Empty where there is one key. */
  readonly id: string;
  /** A fingerprint is particular to its device and place, so it shows only that a secret changes. */
  readonly fingerprint?: { readonly place: string; readonly hmac: string } | undefined;
  /** The device shows the secret itself, so another fingerprint is not just another ciphertext. */
  readonly isClear?: boolean | undefined;
}

export const NO_FACTS: LinkFacts = { ports: [], peers: [] };

export function runsIgp({ ospf, isis }: PortFacts): boolean {
  return ospf !== undefined || isis !== undefined;
}

export function isRouted(port: PortFacts): boolean {
  return port.addresses.length > 0 || runsIgp(port);
}

export function allPorts({ ports, otherPorts = [] }: LinkFacts): readonly PortFacts[] {
  return [...ports, ...otherPorts];
}

export function fingerprintOf(value: Value | undefined, place: string): Secret["fingerprint"] {
  return value?.kind === "sealed" ? { place: `${value.keyId} ${place}`, hmac: value.hmac } : undefined;
}

/** Every device has the loopback network, and every link the link-local one. */
export function isRoutable(address: string): boolean {
  return !/^(?:127\.|::1(?:\/|$)|fe80:)/u.test(address);
}

/** `49.0001` of `49.0001.0000.0000.0001.00`. */
export function isisArea(net: string): string {
  return net.toLowerCase().split(".").slice(0, -4).join(".");
}
