/** The BGP neighbors of IOS and EOS, with the settings of their peer groups. */
import { appendTo } from "../../model/grouped.ts";
import { isSameInterface } from "../../plan/state/expected-state.ts";
import { ipAddress } from "../../resources/kinds/fields.ts";
import { asPlain, plainAddress } from "../../resources/kinds/notation.ts";
import { ConfigBlock, type ConfigLine } from "./config-lines.ts";
import type { PeerFacts, PortFacts } from "./facts.ts";

/** As the resource kinds name them. */
const FAMILY_NAMES: Readonly<Record<string, string>> = {
  "l2vpn evpn": "evpn",
  "vpn-ipv4": "vpnv4",
  "vpn-ipv6": "vpnv6",
};

/** By the address or name of a neighbor, a space, and its VRF. Each line is without `neighbor NAME`. */
type NeighborLines = ReadonlyMap<string, readonly ConfigLine[]>;

const NEIGHBOR = /^(?<no>no )?neighbor (?<name>\S+) (?<setting>.+)$/u;
const UNNUMBERED = /^neighbor interface (?<ports>\S+) (?<options>.+)$/u;

export function linePeers(blocks: readonly ConfigBlock[], ports: readonly PortFacts[]): readonly PeerFacts[] {
  const routers = blocks.filter(({ header }) => header.startsWith("router bgp "));
  return routers.flatMap((router) => {
    const neighbors = neighborLines(router);
    return [...numberedPeers(router, neighbors), ...unnumberedPeers(router, neighbors, ports)];
  });
}

/** The lines of a neighbor or group, with those of its group and their blocks. Without descriptions and the membership. */
export function neighborSettings(blocks: readonly ConfigBlock[], neighbor: string): ReadonlySet<string> {
  const lines = blocks
    .filter(({ header }) => header.startsWith("router bgp "))
    .map(neighborLines)
    .flatMap((neighbors) =>
      [...neighbors].flatMap(([key, own]) => {
        const [name, vrf = ""] = key.split(" ");
        return name === neighbor ? withGroup(own, vrf, neighbors) : [];
      }),
    );
  const settings = lines.filter(({ text }) => !/^(?:peer.group|description)\b/u.test(text));
  return new Set(settings.map(({ within, text }) => [...within, `neighbor ${neighbor} ${text}`].join(" > ")));
}

function neighborLines(router: ConfigBlock): NeighborLines {
  const byNeighbor = new Map<string, ConfigLine[]>();
  for (const line of router.lines) {
    const { no = "", name, setting } = NEIGHBOR.exec(line.text)?.groups ?? {};
    if (setting !== undefined) appendTo(byNeighbor, `${name} ${vrfOf(line)}`, { ...line, text: no + setting });
  }
  return byNeighbor;
}

function numberedPeers(router: ConfigBlock, neighbors: NeighborLines): readonly PeerFacts[] {
  return [...neighbors].flatMap(([key, own]) => {
    const [name = "", vrf = ""] = key.split(" ");
    if (!ipAddress.safeParse(name).success) return [];
    return peerOf(router, new ConfigBlock(plainAddress(name), withGroup(own, vrf, neighbors)), vrf);
  });
}

/** EOS has them as `neighbor interface Et1-2 peer-group SPINE remote-as 64500`. */
function unnumberedPeers(
  router: ConfigBlock,
  neighbors: NeighborLines,
  ports: readonly PortFacts[],
): readonly PeerFacts[] {
  return router.lines.flatMap((line) => {
    const { ports: range, options = "" } = UNNUMBERED.exec(line.text)?.groups ?? {};
    if (range === undefined) return [];
    const own = (options.match(/\S+ \S+/gu) ?? []).map((text) => ({ ...line, text }));
    const vrf = vrfOf(line);
    const lines = withGroup(own, vrf, neighbors);
    const listed = namesIn(range);
    return ports
      .filter(({ name }) => listed.some((each) => isSameInterface(each, name)))
      .map(({ name }) => ({ ...peerOf(router, new ConfigBlock(name, lines), vrf), port: name }));
  });
}

/** `Et1-2,5,Et49/1-2` is Et1, Et2, Et5, Et49/1 and Et49/2. A range of another form is left out. */
function namesIn(range: string): readonly string[] {
  const names: string[] = [];
  let type = "";
  for (const item of range.split(",")) {
    type = /^[A-Za-z-]+/u.exec(item)?.[0] ?? type;
    const numbers = /^[A-Za-z-]*(?<slot>(?:\d+[/.])*)(?<first>\d{1,4})(?:-(?<last>\d{1,4}))?$/u.exec(item)?.groups;
    if (numbers === undefined) continue;
    const { slot = "", first, last = first } = numbers;
    for (let number = Number(first); number <= Number(last); number += 1) names.push(type + slot + String(number));
  }
  return names;
}

function withGroup(own: readonly ConfigLine[], vrf: string, neighbors: NeighborLines): readonly ConfigLine[] {
  const group = new ConfigBlock("", own).value(/^peer.group (\S+)$/u);
  if (group === undefined) return own;
  return [...own, ...[vrf, ""].flatMap((each) => neighbors.get(`${group} ${each}`) ?? [])];
}

/** The lines of `peer` are its own, followed by those of its group. A template may set whatever they lack. */
function peerOf(router: ConfigBlock, peer: ConfigBlock, vrf: string): PeerFacts {
  const hasTemplate = peer.has(/^inherit peer-session /u);
  const localAs = peer.value(/^local-as (\S+)/u) ?? (hasTemplate ? undefined : router.header.split(" ")[2]);
  const keys = peer.secrets(/^password /u, false).slice(0, 1);
  return {
    address: peer.header,
    vrf: vrf === "" ? undefined : vrf,
    enabled: !peer.has(/^shutdown/u),
    localAs: peer.has(/^local-as .*(?:dual-as|fallback)/u) ? undefined : asPlain(localAs),
    peerAs: asPlain(peer.value(/^remote-as (\S+)$/u)),
    families: familiesOf(router, peer),
    keys: keys.length === 0 && (hasTemplate || peer.has(/^ao /u)) ? undefined : keys,
  };
}

function familiesOf(router: ConfigBlock, peer: ConfigBlock): readonly string[] {
  const isActive = new Map<string, boolean>();
  for (const line of peer.lines.toReversed())
    if (/^(?:no )?activate$/u.test(line.text)) isActive.set(familyOf(line), line.text === "activate");
  const version = peer.header.includes(":") ? "ipv6" : "ipv4";
  const byDefault =
    version === "ipv4" ? !router.hasLine("no bgp default ipv4-unicast") : router.hasLine("bgp default ipv6-unicast");
  if (!isActive.has(version)) isActive.set(version, byDefault);
  return [...isActive].flatMap(([family, active]) => (active ? family : []));
}

export function vrfOf({ within }: ConfigLine): string {
  return within.map((header) => /(?:^| )vrf (\S+)$/u.exec(header)?.[1]).find(Boolean) ?? "";
}

export function familyOf({ within }: ConfigLine): string {
  const header = within.find((each) => each.startsWith("address-family ")) ?? "ipv4";
  const name = header.replaceAll(/^address-family | unicast| vrf \S+$/gu, "");
  return FAMILY_NAMES[name] ?? name;
}
