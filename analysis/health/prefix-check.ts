/** The check that BGP sessions keep a share of their accepted prefixes. Each address family is compared alone. */
import type { PrefixCheck } from "../../plan/documents/health-check.ts";
import { isUp } from "../../plan/state/tables.ts";
import type { CheckRead } from "./check-read.ts";

/** Session ids with their counts by address family, as JSON. */
type Counted = readonly (readonly [string, string])[];

/** `established`: the ids of the sessions that the check covers. Throws if a count is unknown. */
export async function prefixBaseline(established: readonly string[], { state }: CheckRead): Promise<Counted> {
  const counts = await state.prefixCounts();
  return established.map((id) => {
    const families = counts.get(id);
    if (families === undefined)
      throw new Error(
        `the number of prefixes accepted from BGP session ${id} is unknown: the device does not report it`,
      );
    return [id, JSON.stringify([...families])];
  });
}

/** The id under which the device reports a session. Throws unless it is established. */
export async function establishedSession(id: string, read: CheckRead): Promise<string> {
  const row = await read.row("BGPPeer", id);
  if (row !== undefined && isUp(row.value)) return row.key;
  throw new Error(`BGP session ${id} is ${row?.value ?? "missing"}, so it has no accepted prefixes to compare with`);
}

export async function prefixFailures(
  { percent }: PrefixCheck,
  read: CheckRead,
  baseline: Counted,
): Promise<readonly string[]> {
  const sessions = new Map((await read.rows("BGPPeer")).map(({ key, value }) => [key, value]));
  const counts = await read.state.prefixCounts();
  return baseline.flatMap(([id, families]) => {
    // A device may keep the counts of a session that has ended.
    if (!isUp(sessions.get(id))) return [`BGP session ${id} was established and is ${sessions.get(id) ?? "missing"}`];
    return (JSON.parse(families) as readonly (readonly [string, number])[]).flatMap(([family, before]) => {
      const now = counts.get(id)?.get(family);
      if ((now ?? 0) * 100 >= before * percent) return [];
      const had = `BGP session ${id} had ${String(before)} accepted prefixes (${family})`;
      return [
        now === undefined
          ? `${had}, and their number is now unknown`
          : `${had} and has ${String(now)}, expected at least ${String(percent)}%`,
      ];
    });
  });
}
