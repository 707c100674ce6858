/**
 * The losses that a request states as intended: prefixes, peers and ports. They are exempt on every device.
 * A peer or port also covers what depends on it alone:
 *
 *     stated          on the device that has it                    on every device
 *     192.0.2.130     the session                                  the prefixes that no other session supplies
 *     leaf1:eth2      the port, its neighbors and BGP sessions     its subnet, and the prefixes that have no other path
 */
import { prefixContains } from "../../model/values/address-bits.ts";
import { canonicalPrefix, parseIpv4, parseIpv6 } from "../../model/values/canonical-address.ts";
import { Exemptions } from "./exemptions.ts";
import { isPartOf } from "./expected-state.ts";
import { prefixName } from "./prefix-names.ts";
import { StateRead } from "./state-read.ts";
import { type DeviceTables, type StateRow, TABLE_NAMES } from "./tables.ts";
import { inVrf, keyParts } from "./totals.ts";

type NamedTables = Pick<DeviceTables, "name" | "tables">;

export const STATEMENT_FORMS = "PREFIX[@VRF], PEER[@VRF], [DEVICE:]PORT or an object in use, such as VLAN-30";
export const GAIN_FORMS = "PREFIX[@VRF] or PEER[@VRF]";

const NOTHING_LEFT = TABLE_NAMES.map((name) => ({ name, rows: [], lists: [] }));

function isAddress(text: string): boolean {
  return (text.includes(":") ? parseIpv6(text) : parseIpv4(text, 0, text.length)) !== undefined;
}

export function isPrefixStatement(statement: string): boolean {
  const [address = "", length] = statement.split("/");
  return length !== undefined && isAddress(address);
}

/** A statement is about one thing, so it takes neither the wildcards nor the tables of a check's `except`. */
export function isStatement(text: string): boolean {
  if (!/^[^\s*]+$/u.test(text) || TABLE_NAMES.some((name) => name === text)) return false;
  const [subject = ""] = text.split("@");
  if (!/^\d+\.\d+\.|^[\da-f]{4}:[\da-f]*:/iu.test(subject)) return true;
  const [, address = "", length = "0"] = /^([^/]+)(?:\/(\d+))?$/u.exec(subject) ?? [];
  return isAddress(address) && Number(length) <= (address.includes(":") ? 128 : 32);
}

/** The statements that can hold on a device, spelled as its tables do. `DEVICE:PORT` is the port of one device. */
export function statedOn(device: string, statements: readonly string[] = []): readonly string[] {
  return statements.map((statement) => {
    const own = statement.startsWith(`${device}:`) && !isAddress(statement);
    const text = own ? statement.slice(device.length + 1) : statement;
    const [subject = "", vrf] = text.split("@");
    if (!isAddress(subject)) return text;
    const [address = ""] = canonicalPrefix(`${subject}/${subject.includes(":") ? "128" : "32"}`).split("/");
    return inVrf(address, vrf === "default" ? undefined : vrf);
  });
}

/** In the form of `except`. `own` and `others` are reads from before the change. */
export function statedExceptions(
  statements: readonly string[] | undefined,
  own: NamedTables,
  others: readonly NamedTables[],
): readonly string[] {
  if (statements === undefined) return [];
  const supplied = [own, ...others].flatMap((device) => suppliedPrefixes(statements, device));
  return [...withSessions(statedOn(own.name, statements), new StateRead(own.tables)), ...supplied];
}

/** The prefixes that would have no route on this device without the stated peers and ports. */
export function suppliedPrefixes(statements: readonly string[], { name, tables }: NamedTables): readonly string[] {
  const suppliers = statedOn(name, statements).filter((each) => !isPrefixStatement(each));
  if (suppliers.length === 0) return [];
  const before = new StateRead(tables);
  const reads = { before, after: new StateRead(NOTHING_LEFT), original: undefined };
  const exemptions = new Exemptions(reads, { except: withSessions(suppliers, before) });
  return [...before.totals("routes").values()].flatMap((routes) =>
    [...(before.prefixes("routes", routes.key)?.paths.keys() ?? [])]
      .filter((prefix) => exemptions.coversRoute(routes, prefix))
      .map((prefix) => prefixName(prefix, routes.vrf)),
  );
}

/** The counts of the prefixes that stated peers supply to a device that does not list them. */
export function countedSupplies(statements: readonly string[], { name, tables }: NamedTables): readonly StateRow[] {
  const read = new StateRead(tables);
  const stated = statedOn(name, statements);
  return read
    .rows("bgp-received")
    .filter(({ key, of = "" }) => stated.includes(of) && read.prefixes("bgp-received", key) === undefined);
}

/** Adds the BGP sessions with peers in the subnets of the named ports. */
function withSessions(names: readonly string[], read: StateRead): readonly string[] {
  const subnets = [...read.totals("routes").values()].flatMap(({ key, vrf }) =>
    [...(read.prefixes("routes", key)?.paths ?? [])]
      .filter(([, paths]) =>
        paths.some(({ protocol, port = "" }) => protocol === "connected" && names.some((name) => isPartOf(port, name))),
      )
      .map(([prefix]) => ({ prefix, vrf })),
  );
  const sessions = read.rows("bgp").filter(({ key }) => {
    const { name: peer, vrf } = keyParts(key);
    return isAddress(peer) && subnets.some((each) => each.vrf === vrf && prefixContains(each.prefix, peer));
  });
  return [...names, ...sessions.map(({ key }) => key)];
}
