/**
 * Neighbors. No protocol runs, so each BGP peer is idle and has no prefixes, and OSPF, IS-IS and LLDP have no neighbor.
 * The layouts are shortened from public recordings.
 */
import type { Groups } from "../behaviours/behaviour.ts";
import { type Block, captures, lastWord, lineOf, linesOf, valueOf } from "../config-lines.ts";
import type { Call, ExecCommand } from "../exec-command.ts";

interface Peer {
  readonly address: string;
  readonly vrf: string | undefined;
  readonly as: string;
  /** `remote AS 64501, external link`. */
  readonly link: string;
}

export const NEIGHBOR_COMMANDS: readonly ExecCommand[] = [
  [/^show ip bgp all neighbors$/u, withPeers(iosAllFamilies)],
  [/^show bgp (\w+) unicast(?: all)? neighbors$/u, withPeers(iosOneFamily)],
  [/^show bgp neighbors vrf all$/u, withPeers((peers) => peers.map(eosPeer).join("\n\n"))],
  [/^show bgp (\w+) unicast(?: vrf (\S+))? neighbors ([\da-f]*[.:]\S*)$/iu, withPeers(iosOnePeer)],
  [/^show (ip|ipv6) bgp summary vrf (\S+)$/u, withPeers(eosSummary)],
  [/^show bgp .*routes$/u, withPeers(() => "\nTotal number of prefixes 0 ")],
  [/^show bgp \w+ unicast(?: vrf \S+)?$/u, withPeers(() => "")],
  [/^show ip(?:v6)? bgp (?:.*routes )?vrf (\S+)$/u, withPeers(eosEmptyTable)],
  [/^show (?:ip ospf neighbor|isis neighbors)(?: vrf all)?$/u, () => ""],
  [/^show lldp neighbors$/u, lldpNeighbors],
];

const IOS_LLDP = `Capability codes:
    (R) Router, (B) Bridge, (T) Telephone, (C) DOCSIS Cable Device
    (W) WLAN Access Point, (P) Repeater, (S) Station, (O) Other

Device ID           Local Intf     Hold-time  Capability      Port ID

Total entries displayed: 0`;

const EOS_LLDP = `Last table change time   : never
Number of table inserts  : 0
Number of table deletes  : 0
Number of table drops    : 0
Number of table age-outs : 0

Port       Neighbor Device ID       Neighbor Port ID    TTL
---------- ------------------------ ---------------------- ---`;

/** LLDP is off by default on IOS, and on by default on EOS. */
function lldpNeighbors({ device: { running, platform } }: Call): string {
  const off = "% LLDP is not enabled";
  if (platform === "eos") return lineOf(running, "no lldp run") === undefined ? EOS_LLDP : off;
  return lineOf(running, "lldp run") === undefined ? off : IOS_LLDP;
}

function withPeers(show: (peers: readonly Peer[], groups: Groups) => string): ExecCommand[1] {
  return ({ device: { running, platform } }: Call, groups) => {
    const [router] = linesOf(running, "router bgp");
    if (router === undefined) return platform === "eos" ? "% BGP inactive" : "% BGP not active";
    return show(peersOf(router), groups);
  };
}

function peersOf(router: Block): readonly Peer[] {
  const peers = new Map<string, Peer>();
  for (const block of [router, ...router.lines]) {
    const vrf = /\bvrf (\S+)$/u.exec(block.text)?.[1];
    for (const [address = ""] of captures(block, /^neighbor ([\d.]+|\S+:\S*) /u)) {
      const key = `${address} ${vrf ?? ""}`;
      if (!peers.has(key)) peers.set(key, { address, vrf, ...linkOf(router, block, address) });
    }
  }
  return [...peers.values()];
}

function linkOf(router: Block, block: Block, address: string): Pick<Peer, "as" | "link"> {
  const group = valueOf(block, `neighbor ${address} peer-group`) ?? valueOf(block, `neighbor ${address} peer group`);
  const as = valueOf(block, `neighbor ${address} remote-as`) ?? valueOf(router, `neighbor ${group ?? ""} remote-as`);
  const type = as === lastWord(router.text) ? "internal" : "external";
  return { as: as ?? "0", link: `remote AS ${as ?? "0"}, ${type} link` };
}

function ipVersion({ address }: Peer): string {
  return address.includes(":") ? "v6" : "v4";
}

function iosFamily(peer: Peer): string {
  return (peer.vrf === undefined ? "IP" : "VPN") + ipVersion(peer);
}

/** This command prints no counts. */
function iosAllFamilies(peers: readonly Peer[]): string {
  const sections = ["IPv4", "IPv6", "VPNv4", "VPNv6"].flatMap((family) => [
    `For address family: ${family} Unicast`,
    ...peers.filter((peer) => iosFamily(peer) === family).map(iosPeer),
    "",
  ]);
  return sections.join("\n");
}

function iosOneFamily(peers: readonly Peer[], [family]: Groups): string {
  return peers
    .filter((peer) => iosFamily(peer).toLowerCase() === family)
    .map((peer) => `${iosPeer(peer)}\n\n${iosCounts(peer)}`)
    .join("\n\n");
}

function iosOnePeer(peers: readonly Peer[], groups: Groups): string {
  const [, vrf, address] = groups;
  const own = peers.filter((peer) => peer.address === address && peer.vrf === vrf);
  return iosOneFamily(own, groups) || "% No such neighbor or address family";
}

function iosPeer({ address, vrf, link }: Peer): string {
  return `BGP neighbor is ${address},${vrf === undefined ? "" : `  vrf ${vrf},`}  ${link}
  BGP version 4, remote router ID 0.0.0.0
  BGP state = Idle`;
}

function iosCounts(peer: Peer): string {
  const translation = `\n  Translates address family IP${ipVersion(peer)} Unicast for VRF ${peer.vrf ?? ""}`;
  return ` For address family: ${iosFamily(peer)} Unicast${peer.vrf === undefined ? "" : translation}
                                 Sent       Rcvd
  Prefix activity:               ----       ----
    Prefixes Current:               0          0`;
}

function eosPeer({ address, vrf = "default", link }: Peer): string {
  return `BGP neighbor is ${address}, ${link}
  BGP version 4, remote router ID 0.0.0.0, VRF ${vrf}
  BGP state is Idle
  Prefix Statistics:
                                   Sent      Rcvd
    IPv4 Unicast:                     0         0
    IPv6 Unicast:                     0         0`;
}

function eosSummary(peers: readonly Peer[], [protocol, name = ""]: Groups): string {
  const version = protocol === "ip" ? "v4" : "v6";
  const own = peers.filter((peer) => (peer.vrf ?? "default") === name && ipVersion(peer) === version);
  return [
    `BGP summary information for VRF ${name}`,
    "  Neighbor V AS MsgRcvd MsgSent InQ OutQ Up/Down State PfxRcd PfxAcc",
    ...own.map(({ address, as }) => `  ${address} 4 ${as} 0 0 0 0 00:00:00 Idle`),
  ].join("\n");
}

function eosEmptyTable(_: readonly Peer[], [vrf = ""]: Groups): string {
  return `BGP routing table information for VRF ${vrf}

          Network                Next Hop              Metric  AIGP       LocPref Weight  Path`;
}
