/** The OSPF settings of the interfaces of FRR, IOS and EOS. */
import { addressBits } from "../../model/values/address-bits.ts";
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import { ipVersionOf } from "../../resources/kinds/fields.ts";
import { areaId } from "../../resources/kinds/notation.ts";
import { defaultNetwork, ospfTimers } from "../../resources/mapping/adjacency.ts";
import type { ConfigBlock } from "./config-lines.ts";
import type { OspfFacts, PortFacts } from "./facts.ts";
import { type LinePlatform, chainKeys, isPassive, portBlocks, showsSecrets } from "./line-ports.ts";

interface Membership {
  readonly process: ConfigBlock;
  readonly area: string;
}

interface NetworkStatement {
  readonly bits: string;
  /** Has a 1 for each bit that may differ. */
  readonly wildcard: string;
  readonly area: string;
}

/** FRR may limit a setting to one address of the interface. */
const FOR_ADDRESS = /^ip ospf (?!(?:\d+ )?area ).* \d+(?:\.\d+){3}$/u;
const NETWORK = /^network (?<address>[\d.]+)(?:\/(?<length>\d+)| (?<wildcard>[\d.]+)) area (?<area>\S+)$/u;

/** `all` are the device's ports, one of which may lend its address to an unnumbered one. */
export function lineOspf(
  platform: LinePlatform,
  all: readonly PortFacts[],
): (port: PortFacts) => OspfFacts | undefined {
  const blocks = portBlocks(platform);
  const processes = platform.blocks.filter(({ header }) => /^router ospf(?: |$)/u.test(header));
  return (facts) => {
    const port = blocks.get(facts.name);
    if (port === undefined || port.has(/^ip ospf (?:shutdown|disabled)$/u)) return undefined;
    // FRR does not show the VRF of a port.
    const inVrf = processes.filter((process) => platform.name === "frr" || vrfOf(process) === facts.vrf);
    const membership = membershipOf(port, primaryAddress(port, facts, all), inVrf);
    if (membership === undefined || membership.process.hasLine("shutdown")) return undefined;
    if (isPassive(membership.process, port, facts.name, "ip ospf")) return undefined;
    return adjacencyOf(platform, port, facts.name, membership);
  };
}

function adjacencyOf(platform: LinePlatform, port: ConfigBlock, name: string, membership: Membership): OspfFacts {
  const ofArea = areaSettings(membership);
  const areaType = (["stub", "nssa"] as const).find((type) => ofArea.some((each) => each.startsWith(type)));
  const common: OspfFacts = {
    area: membership.area,
    areaType: areaType ?? "normal",
    ignoresMtu: port.has(/^ip ospf mtu-ignore/u),
  };
  if (port.has(FOR_ADDRESS)) return common;
  return { ...common, ...timersOf(platform, port, name), ...authenticationOf(platform, port, ofArea) };
}

function vrfOf({ header }: ConfigBlock): string | undefined {
  return / vrf (\S+)/u.exec(header)?.[1];
}

function primaryAddress(port: ConfigBlock, facts: PortFacts, all: readonly PortFacts[]): string | undefined {
  const lender = port.value(/^ip (?:address )?unnumbered (\S+)/u);
  const holder = lender === undefined ? facts : all.find(({ name }) => name === lender);
  return holder?.addresses.map(withoutLength).find((each) => ipVersionOf(each) === "ipv4");
}

/** The line of the interface wins over `network` statements. Undefined also if several processes could be meant. */
function membershipOf(
  port: ConfigBlock,
  address: string | undefined,
  processes: readonly ConfigBlock[],
): Membership | undefined {
  const ownArea = port.value(/^ip ospf (?:\d+ )?area (\S+)/u);
  if (ownArea !== undefined) {
    const id = port.value(/^ip ospf (\d+) area /u);
    const process = processes.find(({ header }) => id === undefined || header.split(" ")[2] === id);
    return process && { process, area: areaId(ownArea) };
  }
  if (address === undefined) return undefined;
  const found = processes.flatMap((process) => {
    const area = statedArea(process, addressBits(address));
    return area === undefined ? [] : { process, area };
  });
  return found.length === 1 ? found[0] : undefined;
}

/** Of the most specific `network` statement that covers the address. */
function statedArea({ lines }: ConfigBlock, address: string): string | undefined {
  const covers = ({ bits, wildcard }: NetworkStatement): boolean =>
    bits.split("").every((bit, at) => wildcard[at] === "1" || bit === address[at]);
  const freeBits = ({ wildcard }: NetworkStatement): number => wildcard.replaceAll("0", "").length;
  const covering = lines.flatMap(({ text }) => networkStatement(text) ?? []).filter(covers);
  return covering.sort((a, b) => freeBits(a) - freeBits(b))[0]?.area;
}

function networkStatement(line: string): NetworkStatement | undefined {
  const { address, length, wildcard, area } = NETWORK.exec(line)?.groups ?? {};
  if (address === undefined || area === undefined) return undefined;
  return {
    bits: addressBits(address),
    wildcard: wildcard === undefined ? "0".repeat(Number(length)).padEnd(32, "1") : addressBits(wildcard),
    area: areaId(area),
  };
}

/** The words after `area ID`. */
function areaSettings({ process, area }: Membership): readonly string[] {
  return process.lines.flatMap(({ text }) => {
    const { id, setting = "" } = /^area (?<id>\S+) (?<setting>.+)$/u.exec(text)?.groups ?? {};
    return id !== undefined && areaId(id) === area ? setting : [];
  });
}

function timersOf(
  platform: LinePlatform,
  port: ConfigBlock,
  name: string,
): Pick<OspfFacts, "network" | "hello" | "dead"> {
  const network = port.value(/^ip ospf network (\S+)/u) ?? defaultNetwork(name);
  if (port.has(/^ip ospf dead-interval minimal/u)) return { network, dead: 1 };
  const hello = port.number(/^ip ospf hello-interval (\d+)$/u);
  const dead = port.number(/^ip ospf dead-interval (\d+)$/u);
  return ospfTimers({ network, hello, dead }, platform.name === "ios-cli");
}

function authenticationOf(
  platform: LinePlatform,
  port: ConfigBlock,
  ofArea: readonly string[],
): Pick<OspfFacts, "authentication" | "keys"> {
  const ofPort = port.value(/^ip ospf (authentication(?: .+)?)$/u);
  const stated = ofPort ?? ofArea.find((each) => each.startsWith("authentication"));
  if (stated === undefined || stated.endsWith(" null")) return { authentication: "none" };
  const chain = / key-chain (\S+)/u.exec(stated)?.[1];
  if (chain !== undefined) return { authentication: "key chain", keys: chainKeys(platform, chain) };
  const isClear = showsSecrets(platform);
  return stated.endsWith(" message-digest")
    ? { authentication: "md5", keys: port.secrets(/^ip ospf message-digest-key (\d+) /u, isClear) }
    : { authentication: "simple", keys: port.secrets(/^ip ospf authentication-key /u, isClear) };
}
