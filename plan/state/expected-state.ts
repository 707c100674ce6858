/** The differences in operational state that follow from a plan's change of the configuration. */
import { matchesWildcard } from "../../model/wildcard.ts";
import type { PlanSection } from "../documents/plan-document.ts";
import type { StateRow, TableName } from "./tables.ts";

export interface Subjects {
  readonly interfaces: readonly string[];
  readonly sessions: readonly string[];
}

export interface ExpectedState {
  /** What the plan deletes or shuts down. */
  readonly down: Subjects;
  /** What it creates or enables. */
  readonly up: Subjects;
}

export const NO_SUBJECTS: Subjects = { interfaces: [], sessions: [] };

export function joinedSubjects(all: readonly Subjects[]): Subjects {
  return { interfaces: all.flatMap(({ interfaces }) => interfaces), sessions: all.flatMap(({ sessions }) => sessions) };
}

/** A session over a port that is shut down may end, if the check can verify that its prefixes have another path, or if that is intended. */
export function listedLosses(
  { takesDown = NO_SUBJECTS, state }: Pick<PlanSection, "takesDown" | "state">,
  stated: readonly string[] = [],
): Subjects {
  const isStated = areAllStated(takesDown.interfaces, stated);
  const severed =
    state?.countsOnly === undefined || state.isDrain === true || isStated ? (state?.reach?.severs ?? []) : [];
  return { ...takesDown, sessions: [...new Set([...takesDown.sessions, ...severed])] };
}

export function areAllStated(ports: readonly string[] | undefined, stated: readonly string[]): boolean {
  return ports?.every((port) => stated.some((name) => isPartOf(port, name))) === true;
}

/** Is the row one of these interfaces or sessions, or does it depend on one? */
export function belongsTo({ interfaces, sessions }: Subjects, table: TableName, { key, of = key }: StateRow): boolean {
  if (table === "routes") return false;
  return table.startsWith("bgp")
    ? sessions.some((name) => isSameSession(of, name))
    : interfaces.some((name) => isPartOf(of, name));
}

/** The configuration names an unnumbered peer by its port, and EOS shows it as `fe80::1%Et1`. */
export function isSameSession(shown: string, name: string): boolean {
  const zone = /%(\S+)/u.exec(shown)?.[1];
  return shown === name || (zone !== undefined && isSameInterface(zone, name.split(" ")[0] ?? name));
}

/** `Gi0/1.10` is a part of `GigabitEthernet0/1`. */
export function isPartOf(shown: string, name: string): boolean {
  const full = spelledLike(shown, name);
  return full === name || full.startsWith(`${name}.`);
}

/** Unit 0 counts as the interface itself: it has no row of its own. */
export function isSameInterface(shown: string, name: string): boolean {
  return [name, `${name}.0`].includes(spelledLike(shown, name));
}

/** Tables of neighbors abbreviate names. */
function spelledLike(shown: string, name: string): string {
  const [, type = "", number = ""] = /^([A-Z][A-Za-z-]+)(\d.*)$/u.exec(shown) ?? [];
  const [, fullType = ""] = /^([A-Za-z-]+)\d/u.exec(name) ?? [];
  return type !== "" && fullType.startsWith(type) ? fullType + number : shown;
}

/** A pattern names a table, a key, the first word of a key, or the session or interface that a row depends on. */
export function isExcepted(patterns: readonly string[], table: TableName, { key, of }: StateRow): boolean {
  const neighbor = table.startsWith("bgp") ? undefined : key.split(" ")[0];
  const names = [key, of, neighbor].filter((name) => name !== undefined);
  return patterns.some((pattern) => pattern === table || names.some((name) => matchesWildcard(pattern, name)));
}
