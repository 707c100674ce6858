/** Sessions and adjacencies whose far end is no known device. That end is taken to fit the near end as it was. */
import { prefixContains } from "../../model/values/address-bits.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import { PROTOCOLS } from "../../plan/state/tables.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { sessionOf } from "../health/change-reach.ts";
import { type End, type Ends, type Mismatch, addedMismatches, subjectOf } from "./compare-ends.ts";
import { type LinkFacts, NO_FACTS, type PeerFacts, type PortFacts, runsIgp } from "./facts.ts";
import type { Link } from "./find-links.ts";
import { type LinkChange, isWorking, mayBreakLinks, peerIn, portIn } from "./link-change.ts";

export interface OwnLinks {
  /** Of the changed device. */
  readonly name: string;
  readonly links: readonly Link[];
}

export function unknownEndWarnings(change: LinkChange, { name, links }: OwnLinks): readonly string[] {
  if (!mayBreakLinks(change)) return [];
  const { ports, peers } = change.before;
  // The neighbor on a cable to a switch is behind that switch.
  const routed = links.filter(({ kind, far }) => kind === "subnet" || (kind === "cable" && runsIgp(far.port)));
  const knownPorts = new Set(routed.map(({ near }) => near.port.name));
  const knownPeers = new Set(links.flatMap(({ near }) => near.peer ?? []).map(sessionOf));
  const edited = ports.filter((port) => !isSameSpec(port, portIn(change.after, port.name)));
  const unknownPorts = edited.filter((port) => !knownPorts.has(port.name));
  const unknownPeers = peers.filter((peer) => !knownPeers.has(sessionOf(peer)));
  const mismatches = [
    ...unknownPorts.flatMap((port) => portMismatch(change, name, port) ?? []),
    ...unknownPeers.flatMap((peer) => peerMismatch(change, name, peer) ?? []),
  ];
  return mismatches.map(
    ({ protocol, text }) =>
      `${text}. The far end is no known device, so the ${subjectOf(protocol)} breaks unless it changes too`,
  );
}

/** Only a neighbor shows that a port has a far end. */
function portMismatch(change: LinkChange, device: string, port: PortFacts): Mismatch | undefined {
  const far: End = { label: "its neighbor", facts: NO_FACTS, port, peer: undefined };
  const ends = (facts: LinkFacts): Ends => [
    { label: `${device} ${port.name}`, facts, port: portIn(facts, port.name), peer: undefined },
    far,
  ];
  return addedMismatches("subnet", ends(change.before), ends(change.after)).find(({ protocol }) =>
    (protocol === undefined ? PROTOCOLS : [protocol]).some((each) => isWorking(change, each, port, []) === true),
  );
}

function peerMismatch(change: LinkChange, label: string, peer: PeerFacts): Mismatch | undefined {
  if (!peer.enabled) return undefined;
  const { port, address = "" } = connectedTo(change.before, peer) ?? {};
  const localAs = peer.peerAs === "external" ? undefined : peer.peerAs;
  const far: End = {
    label: `its peer ${sessionOf(peer)}`,
    facts: NO_FACTS,
    port: undefined,
    peer: { ...peer, address, localAs, peerAs: peer.localAs },
  };
  const ends = (facts: LinkFacts): Ends => [
    { label, facts, port: portIn(facts, port), peer: peerIn(facts, peer) },
    far,
  ];
  const [mismatch] = addedMismatches("bgp", ends(change.before), ends(change.after));
  return mismatch && isWorking(change, "bgp", undefined, [peer]) !== false ? mismatch : undefined;
}

/** The port in the peer's subnet, and its address there. */
function connectedTo(
  { ports, hidesVrfs }: LinkFacts,
  peer: PeerFacts,
): { readonly port: string; readonly address: string } | undefined {
  if (peer.port !== undefined) return undefined;
  for (const { name, vrf, addresses } of ports) {
    if (hidesVrfs !== true && vrf !== peer.vrf) continue;
    const address = addresses.find((each) => prefixContains(each, peer.address));
    if (address !== undefined) return { port: name, address: withoutLength(address) };
  }
  return undefined;
}
