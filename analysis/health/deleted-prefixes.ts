/** The prefixes of the static routes and addresses that a change deletes from a CLI device. */
import { stateOf } from "../../codec/cli/predict/state.ts";
import { type DataTree, NO_CHILDREN } from "../../model/tree.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { lineEdits } from "../../plan/cli/line-edits.ts";
import type { PlacedLine } from "../../plan/cli/placed-lines.ts";
import { prefixOf } from "../../plan/cli/roles/network.ts";
import { RoleIndex, type RoleMatch } from "../../plan/cli/roles/role-index.ts";
import { prefixName } from "../../plan/state/prefix-names.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** Each is repeated in the review and in every report. A state check requires those beyond it. */
const MOST_NAMED = 200;

/** In the form of `except`. A prefix is not deleted if another line has it, as when a route gets a new next hop. */
export function deletedPrefixes({ profile, before, after }: PlannedChange): readonly string[] {
  const roles = { ...profile.dialect?.roles, ...profile.roles };
  if (profile.shell === undefined || (roles.route ?? roles.address) === undefined) return [];
  // Most changes delete none, and then the whole configuration need not be read.
  const matcher = new RoleIndex(roles, { ...before, roots: NO_CHILDREN });
  const deleted = new Set(prefixesIn(matcher, replacedLines(before, after)));
  if (deleted.size === 0) return [];
  const remaining = new RoleIndex(roles, after);
  for (const kept of prefixesIn(remaining, remaining.lines)) deleted.delete(kept);
  return [...deleted].sort().slice(0, MOST_NAMED);
}

/** The lines that the change removes or overwrites are those that its undo sets. */
function replacedLines(before: DataTree, after: DataTree): readonly PlacedLine[] {
  const undo = lineEdits({ above: [], pattern: stateOf(before).top.pattern, before: after.roots, after: before.roots });
  return undo.filter(({ action }) => action === "set");
}

function prefixesIn(index: RoleIndex, lines: readonly PlacedLine[]): readonly string[] {
  const routes = index.among(lines, "route").flatMap(routePrefixes);
  const addresses = index.among(lines, "address").flatMap(addressPrefixes);
  return [...routes, ...addresses];
}

function routePrefixes(match: RoleMatch): readonly string[] {
  const prefix = prefixOf(match);
  return prefix === undefined ? [] : [prefixName(canonicalPrefix(prefix), match.groups["vrf"])];
}

/** An address has a route to its subnet, and one to itself. FRR does not show its VRF. */
function addressPrefixes(match: RoleMatch): readonly string[] {
  const { address = "", length, mask } = match.groups;
  const subnet = prefixOf(match);
  // An address of VRRP or HSRP has no subnet, and stays on the other routers of its group.
  if (subnet === undefined || (length ?? mask) === undefined) return [];
  const host = `${address}/${subnet.includes(":") ? "128" : "32"}`;
  return [subnet, host].map(canonicalPrefix);
}
