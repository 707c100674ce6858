/** The check that BGP sessions keep a share of their accepted prefixes. Each address family is compared alone. */
import type { PrefixCheck } from "../../plan/documents/health-check.ts";
import { type DeviceState, subjectId } from "./device-state.ts";

/** Session ids with their counts by address family, as JSON. */
type Counted = readonly (readonly [string, string])[];

/** `established`: the ids of the sessions that the check covers. Throws if a count is unknown. */
export async function prefixBaseline(established: readonly string[], state: DeviceState): Promise<Counted> {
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
export async function establishedSession(id: string, state: DeviceState): Promise<string> {
  const status = await state.status("BGPPeer", id);
  if (status?.up === true) return subjectId(status);
  throw new Error(`BGP session ${id} is ${status?.state ?? "missing"}, so it has no accepted prefixes to compare with`);
}

export async function prefixFailures(
  { percent }: PrefixCheck,
  state: DeviceState,
  baseline: Counted,
): Promise<readonly string[]> {
  const sessions = await state.statuses("BGPPeer");
  const counts = await state.prefixCounts();
  return baseline.flatMap(([id, families]) => {
    // A device may keep the counts of a session that has ended.
    if (sessions.get(id)?.up !== true)
      return [`BGP session ${id} was established and is ${sessions.get(id)?.state ?? "missing"}`];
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
