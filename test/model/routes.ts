/**
 * The routes of the CLI device in the reference model, and those that a plan with a state check must keep.
 * The device has a route to 198.18.N.0/24 over each port with the description N. So another description can move a prefix
 * to another port, lose it, or replace it and leave the number of routes equal.
 */
import type { Plan } from "./plan.ts";
import { CLI } from "./reference.ts";
import { type Table, devicesOf, unique, without } from "./tables.ts";

/** The leafs that are descriptions of ports. */
const PORTS = ["a", "b", "n", "v"];

export const networkOf = (value: string): string => `198.18.${value}.0`;
const prefixOf = (value: string): string => `${networkOf(value)}/24`;

/** The only prefix that a check lists under `except`. */
export const EXCEPTED = prefixOf("1");

function routedPrefixes(running: Table<string>): string[] {
  return unique(PORTS.flatMap((leaf) => running[`${CLI} ${leaf}`] ?? []).map(prefixOf));
}

/** The prefixes whose loss must fail the plan's check. A revert need not keep what the checked change had gained. */
export function lostPrefixes({ check, ask, seen, result }: Plan): string[] {
  if (check === undefined) return [];
  const lost = without(routedPrefixes(seen), [...routedPrefixes(result), ...(check === "except" ? [EXCEPTED] : [])]);
  if (ask.kind !== "revert" || !wasChecked(ask.plan)) return lost;
  return lost.filter((prefix) => routedPrefixes(ask.plan.seen).includes(prefix));
}

function wasChecked({ check, writes, applied }: Plan): boolean {
  return check !== undefined && applied.has(CLI) && devicesOf(writes).includes(CLI);
}
