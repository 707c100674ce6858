/**
 * The losses that one device's own reads show to be unrelated to the change: the port of a host that it does not touch, and a
 * prefix that an untouched peer has withdrawn. `shared-blame.ts` judges the others.
 */
import type { Reach } from "../documents/health-check.ts";
import { prefixName } from "./prefix-names.ts";
import { EVERYTHING, isReached, isSamePort, isVirtualPort } from "./reach.ts";
import type { Reads, StateRead } from "./state-read.ts";
import type { PrefixGroup, StateRow, TableName } from "./tables.ts";
import type { Total } from "./totals.ts";

/** Prefixes are in the form of `except`. */
export interface Unrelated {
  /** Their peers have withdrawn them. */
  readonly withdrawn: readonly string[];
  /** They were behind a host's port. */
  readonly unplugged: readonly string[];
}

export interface BlameTerms {
  readonly reach: Reach;
  /** The prefixes that are unrelated by the reads of all devices, in the form of `except`. */
  readonly excused?: readonly string[] | undefined;
}

/** Whether the row is a port, or an LLDP neighbor on a port, that a host may unplug at any time. */
export function isHostRow(before: StateRead, reach: Reach, table: TableName, { key, of = key }: StateRow): boolean {
  return (table === "interfaces" || table === "lldp") && isHostPort(before, reach, of);
}

function isHostPort(before: StateRead, { ports, cuts }: Reach, port: string): boolean {
  if (isVirtualPort(port) || ports.some((name) => isSamePort(port, name))) return false;
  // A change of unknown reach may block a link to another switch.
  const tables: readonly TableName[] = cuts.includes(EVERYTHING) ? ["ospf", "isis", "lldp"] : ["ospf", "isis"];
  return !tables.some((table) => before.rows(table).some(({ of }) => of !== undefined && isSamePort(of, port)));
}

type TwoReads = Pick<Reads, "before" | "after">;

export interface LostRoute {
  /** In the form of `except`. */
  readonly name: string;
  readonly prefix: string;
  readonly routes: Total;
  /** Before the change. */
  readonly paths: readonly PrefixGroup[];
}

export function lostRoutes({ before, after }: TwoReads): readonly LostRoute[] {
  const lost: LostRoute[] = [];
  for (const routes of before.totals("routes").values())
    for (const [prefix, paths] of before.prefixes("routes", routes.key)?.paths ?? [])
      if (after.has("routes", routes.key, prefix) === false)
        lost.push({ name: prefixName(prefix, routes.vrf), prefix, routes, paths });
  return lost;
}

export function unrelatedPrefixes(reads: TwoReads, reach: Reach): Unrelated {
  const { before, after } = reads;
  const gone = before
    .rows("interfaces")
    .filter(({ key }) => before.isUp("interfaces", key) && after.isDown("interfaces", key))
    .filter(({ key }) => isHostPort(before, reach, key));
  const withdrawn: string[] = [];
  const unplugged: string[] = [];
  for (const { name, prefix, routes, paths } of lostRoutes(reads)) {
    if (paths.every(({ port = "" }) => gone.some(({ key }) => isSamePort(port, key)))) unplugged.push(name);
    else if (paths.every(({ protocol }) => protocol === "bgp") && isWithdrawn(reads, reach, routes, prefix))
      withdrawn.push(name);
  }
  return { withdrawn, unplugged };
}

/** Where prefixes are only counted: how many the peers have withdrawn that the change neither filters nor could reset. */
export function withdrawnCount({ after }: Reads, { reach }: BlameTerms, received: readonly StateRow[]): number {
  const isUntouched = ({ of: session = "" }: StateRow): boolean =>
    after.isUp("bgp", session) && !isReached([...reach.filters, ...reach.cuts], "bgp", { key: session });
  const fallOf = ({ key, value }: StateRow): number =>
    Math.max(0, Number(value) - Number(after.row("bgp-received", key)?.value ?? value));
  return received.reduce((sum, row) => sum + (isUntouched(row) ? fallOf(row) : 0), 0);
}

function isWithdrawn({ before, after }: TwoReads, reach: Reach, routes: Total, prefix: string): boolean {
  const suppliers = before.received(routes).filter(({ key }) => before.has("bgp-received", key, prefix) !== false);
  const hasWithdrawn = ({ key, of: session = "" }: StateRow): boolean => {
    if (!after.isUp("bgp", session) || after.has("bgp-received", key, prefix) !== false) return false;
    return !isEmptied(after, reach.cuts, { key, of: session }) && !isReached(reach.filters, "bgp", { key: session });
  };
  return suppliers.length === 0 ? !before.mayImport() : suppliers.every(hasWithdrawn);
}

/** A session that was reset is back before its prefixes are. The row is that of its received prefixes. */
export function isEmptied(
  after: StateRead,
  cuts: readonly string[],
  { key, of = "" }: Omit<StateRow, "value">,
): boolean {
  return isReached(cuts, "bgp", { key: of }) && after.row("bgp-received", key)?.value === 0;
}
