/** Parses a routing table or a BGP table with the patterns of `shell.prefixes`. */
import { canonicalPrefix, parseIpv4, parseIpv6 } from "../../model/values/canonical-address.ts";
import type { ListingRule } from "../../plan/device/profile/cli-tables.ts";
import { type Groups, refusalIn } from "./output-groups.ts";
import { refusedCommand, unknownOutput } from "./show-command.ts";

/** Without leading zeros. */
const IPV4_PREFIX = /^(?:(?:0|[1-9]\d*)\.){3}(?:0|[1-9]\d*)\/(?:[12]?\d|3[0-2])$/u;

export interface NextHop {
  readonly port: string | undefined;
  readonly isUsable: boolean;
}

/** A prefix has one entry for each of its routes. */
export interface ListedEntry {
  readonly prefix: string;
  /** As the device prints it. */
  protocol: string | undefined;
  isBest: boolean;
  readonly hops: NextHop[];
}

/**
 * The group `prefix` starts an entry, and the other groups add to the latest one:
 *
 *           10.0.0.0/24 is subnetted, 1 subnets           subnets
 *     O        10.1.2.0 [110/2] via 192.0.2.1, Vlan7      protocol, prefix, port: the entry 10.1.2.0/24
 *                       [110/2] via 192.0.2.5, Vlan8      port: its second next hop
 *
 * Throws unless every line is understood. An overlooked row would pass for a prefix that the device does not have.
 */
export function parseListing(rule: ListingRule, command: string, output: string): readonly ListedEntry[] {
  const entries: ListedEntry[] = [];
  let subnets: string | undefined;
  let rows = 0;
  let total = 0;
  for (const { line, groups } of matchedLines(rule, command, output)) {
    subnets = groups["subnets"] ?? subnets;
    total = Number(groups["total"] ?? total);
    if ((groups["prefix"] ?? groups["another"]) !== undefined) rows += 1;
    if (groups["prefix"] !== undefined) {
      const prefix = fullPrefix(groups["prefix"], subnets);
      if (prefix === undefined) throw unknownOutput(command, line);
      entries.push({ prefix, protocol: undefined, isBest: false, hops: [] });
    }
    const entry = entries.at(-1);
    if (entry !== undefined) addTo(entry, groups);
    else if (hopIn(groups) !== undefined) throw unknownOutput(command, line);
  }
  // Releases differ in whether the total counts further paths and an originated default route, so it may be lower.
  if (rows < total) throw unknownOutput(command, `${String(rows)} of ${String(total)} prefixes are listed`);
  return entries;
}

function addTo(entry: ListedEntry, groups: Groups): void {
  entry.protocol ??= groups["protocol"];
  entry.isBest ||= groups["best"] !== undefined;
  const hop = hopIn(groups);
  if (hop !== undefined) entry.hops.push(hop);
}

function hopIn({ hop, port, unusable }: Groups): NextHop | undefined {
  return (hop ?? port ?? unusable) === undefined ? undefined : { port, isUsable: unusable === undefined };
}

interface MatchedLine {
  readonly line: string;
  readonly groups: Groups;
}

function* matchedLines(rule: ListingRule, command: string, output: string): Generator<MatchedLine> {
  const patterns = rule.patterns.map((each) => new RegExp(`^(?:${each})`, "u"));
  const ignored = (rule.ignore ?? []).map((each) => new RegExp(each, "u"));
  for (const row of output.split("\n")) {
    const line = row.trimEnd();
    if (line === "") continue;
    const groups = groupsOfLine(patterns, line);
    if (groups !== undefined) yield { line, groups };
    else if (!ignored.some((pattern) => pattern.test(line))) throw problemWith(command, line, output);
  }
}

/** Each pattern continues where the last match ended. Undefined unless they reach the end of the line. */
function groupsOfLine(patterns: readonly RegExp[], line: string): Groups | undefined {
  let groups: Record<string, string | undefined> | undefined;
  let rest = line;
  for (const pattern of patterns) {
    const match = pattern.exec(rest);
    if (match === null) continue;
    if (groups === undefined) groups = match.groups;
    else for (const name in match.groups) groups[name] ??= match.groups[name];
    rest = rest.slice(match[0].length);
    if (rest === "") return groups ?? {};
  }
  return undefined;
}

function problemWith(command: string, line: string, output: string): Error {
  const refusal = refusalIn(output);
  return refusal === undefined ? unknownOutput(command, line) : refusedCommand(command, refusal);
}

/** IOS omits the length of a classful network, and that of the subnets below the heading `subnets`. */
function fullPrefix(text: string, subnets: string | undefined): string | undefined {
  if (isCanonicalIpv4(text)) return text;
  const [address = "", length] = text.split("/");
  if (address.includes(":"))
    return parseIpv6(address) !== undefined && Number(length) <= 128 ? canonicalPrefix(text) : undefined;
  if (parseIpv4(address, 0, address.length) === undefined) return undefined;
  if (length !== undefined) return Number(length) <= 32 ? canonicalPrefix(text) : undefined;
  const network = classfulNetwork(address);
  const [headingAddress = "", headingLength = ""] = subnets?.split("/") ?? [];
  if (classfulNetwork(headingAddress) === network) return canonicalPrefix(`${address}/${headingLength}`);
  return network.startsWith(`${address}/`) ? network : undefined;
}

/** Nearly every IPv4 row is, and this test costs a fraction of formatting the prefix again. */
function isCanonicalIpv4(text: string): boolean {
  if (!IPV4_PREFIX.test(text)) return false;
  const slash = text.indexOf("/");
  const address = parseIpv4(text, 0, slash)?.reduce((sum, octet) => sum * 256 + octet, 0);
  const length = Number(text.slice(slash + 1));
  return address !== undefined && (length === 32 || address << length === 0);
}

function classfulNetwork(address: string): string {
  if (address === "0.0.0.0") return "0.0.0.0/0";
  const octet = Number.parseInt(address, 10);
  if (octet < 128) return canonicalPrefix(`${address}/8`);
  return canonicalPrefix(`${address}/${octet < 192 ? "16" : "24"}`);
}
