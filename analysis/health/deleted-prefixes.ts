/** The prefixes that a CLI device originates: those that a change deletes, its new static routes, and all of them. */
import { stateOf } from "../../codec/cli/predict/state.ts";
import { type DataTree, NO_CHILDREN } from "../../model/tree.ts";
import { canonicalPrefix } from "../../model/values/canonical-address.ts";
import { lineEdits } from "../../plan/cli/line-edits.ts";
import { type PlacedLine, nestedText } from "../../plan/cli/placed-lines.ts";
import { prefixOf, routeOf } from "../../plan/cli/roles/network.ts";
import { RoleIndex, type RoleMatch } from "../../plan/cli/roles/role-index.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import type { Removals, WrittenRoute } from "../../plan/state/predict-losses.ts";
import { prefixName } from "../../plan/state/prefix-names.ts";
import type { Setting } from "./changed-settings.ts";
import type { PlannedChange } from "./plan-checks.ts";

/** Each is repeated in the review and in every report. A state check requires those beyond it. */
const MOST_NAMED = 200;
const NAMED_PREFIX = /(?<address>[\da-f]*[.:][\da-f.:]*)(?:\/(?<length>\d+)| (?:mask )?(?<mask>255\.[\d.]+))/giu;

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

/** The static routes that a change writes. */
export function writtenRoutes(
  { profile, before }: PlannedChange,
  settings: readonly Setting[],
): Pick<Removals, "discards" | "forwards"> {
  const written = settings.flatMap((setting) => setting.written ?? []);
  if (written.length === 0) return { discards: [], forwards: [] };
  const matcher = new RoleIndex({ ...profile.dialect?.roles, ...profile.roles }, { ...before, roots: NO_CHILDREN });
  const routes = matcher.among(written, "route").flatMap((match) => {
    const { port, gateway, distance } = routeOf(match);
    return routePrefixes(match).map((name) => ({ name, port, gateway, distance }));
  });
  const isDiscard = ({ port = "" }: WrittenRoute): boolean => /^(?:null0|blackhole|reject)$/iu.test(port);
  return {
    discards: routes.filter(isDiscard).map(({ name }) => name),
    forwards: routes.filter((each) => !isDiscard(each)),
  };
}

/** The prefixes of a CLI device's static routes, and all that its routing protocols name. Undefined for other devices. */
export function originatedPrefixes(profile: DeviceProfile, tree: DataTree): ReadonlySet<string> | undefined {
  if (profile.shell === undefined) return undefined;
  const lines = new RoleIndex({}, tree).lines.map(nestedText).filter((text) => /^router | route /u.test(text));
  return new Set(lines.flatMap(namedPrefixes));
}

/** Those with a length or a mask. */
export function namedPrefixes(text: string): readonly string[] {
  return [...text.matchAll(NAMED_PREFIX)].flatMap(({ groups = {} }) => prefixOf({ groups }) ?? []).map(canonicalPrefix);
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
