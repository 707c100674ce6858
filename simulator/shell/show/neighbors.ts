/**
 * Routing neighbors. No protocol runs, so each BGP peer is idle, and OSPF and IS-IS have no neighbor.
 * The layouts follow the patterns of Tenure's profiles, and are not confirmed on a device.
 */
import { type Block, captures, linesOf } from "../config-lines.ts";
import type { Call, ExecCommand } from "../exec-command.ts";

interface Peer {
  readonly address: string;
  readonly vrf: string | undefined;
}

export const NEIGHBOR_COMMANDS: readonly ExecCommand[] = [
  [/^show (?:ip bgp all neighbors|bgp neighbors vrf all)$/u, showBgpNeighbors],
  [/^show (?:ip ospf neighbor|isis neighbors)(?: vrf all)?$/u, () => ""],
];

function showBgpNeighbors({ device: { running, platform } }: Call): string {
  const [router] = linesOf(running, "router bgp");
  const isEos = platform === "eos";
  if (router === undefined) return isEos ? "% BGP inactive" : "% BGP not active";
  const entries = [router, ...router.lines].flatMap(peersOf).map(isEos ? eosPeer : iosPeer);
  return [...new Set(entries)].join("\n\n");
}

function peersOf(block: Block): readonly Peer[] {
  const vrf = /\bvrf (\S+)$/u.exec(block.text)?.[1];
  return captures(block, /^neighbor ([\d.]+|\S+:\S*) /u).map(([address = ""]) => ({ address, vrf }));
}

function iosPeer({ address, vrf }: Peer): string {
  return `BGP neighbor is ${address},${vrf === undefined ? "" : `  vrf ${vrf},`}
  BGP version 4, remote router ID 0.0.0.0
  BGP state = Idle`;
}

function eosPeer({ address, vrf = "default" }: Peer): string {
  return `BGP neighbor is ${address},
  BGP version 4, remote router ID 0.0.0.0, VRF ${vrf}
  BGP state is Idle`;
}
