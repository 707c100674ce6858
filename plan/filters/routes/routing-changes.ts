/** Compares routing policies for the sessions and lines that use them. Users with the same filters share one result. */
import { groupBy } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import type { InstancePath } from "../../../model/path.ts";
import type { Conditions } from "../conditions.ts";
import { BLOCK, type Diagram, PASS } from "../diagrams.ts";
import { differenceOf, unknownDifference } from "../difference.ts";
import type { IpVersion } from "../fields.ts";
import type { Difference, RoutingChange, Session } from "../filter-change.ts";
import { type Side, type Sides, attachmentEvent, onSides } from "../sides.ts";
import { otherRouteInputs, routeInputs } from "./describe-routes.ts";
import { type MapUse, forUse } from "./map-uses.ts";

export interface NamedFilter {
  readonly kind: string;
  readonly name: string;
}

/** A session, or a line such as `redistribute`, whose filters may differ. */
export interface PolicyUser {
  /** Absent for a line, which has a `label` and `versions`. */
  readonly session?: Session | undefined;
  readonly label?: string | undefined;
  readonly versions?: readonly IpVersion[] | undefined;
  readonly filters: Sides<readonly NamedFilter[]>;
  /** Users with the same filters and the same `variant` have the same diagrams. */
  readonly variant: string;
  readonly diagramOn: (side: Side) => Diagram;
  /** The session did not exist. Its filters and diagram before the change do not count. */
  readonly isNew?: boolean | undefined;
  /** Of a line. A session passes what its filters permit. */
  readonly use?: MapUse | undefined;
  /** Why its diagrams do not tell what happens. */
  readonly doubt?: string | undefined;
  /** The changed nodes of the user itself, and those of its filters. */
  readonly ownPaths: readonly InstancePath[];
  /** Those of `ownPaths` that change more than its filters. */
  readonly partlyExplained?: readonly InstancePath[] | undefined;
  readonly filterPaths: () => readonly InstancePath[];
}

const PREFIX_FAMILY = /^(?:ip|vpn|vpn-ip)(?<version>v[46])(?: (?:multicast|labeled-unicast|vpn))?$/u;

export function routingChanges(conditions: Conditions, users: readonly PolicyUser[]): readonly RoutingChange[] {
  const same = groupBy(users, ({ session, versions, filters, variant, doubt, use, isNew }) =>
    JSON.stringify([
      session?.family,
      session?.direction,
      versions,
      namesOf(filters.before),
      namesOf(filters.after),
      variant,
      doubt,
      use,
      isNew,
    ]),
  );
  const changes = same.map((group) => {
    const [first] = group;
    const { filters, isNew = false, use = "passes" } = first;
    const { before, after } = filters;
    const labels = group.map(({ session, label }) => (session === undefined ? (label ?? "") : sessionText(session)));
    return {
      ...(isNew ? newDifference(conditions, first) : forUse(userDifference(conditions, first), use)),
      ...subjectOf(after.length > 0 ? after : before),
      usedBy: sortNaturally([...new Set(labels)], String),
      event: isNew ? "new session" : attachmentEvent({ before: namesOf(before), after: namesOf(after) }),
      isNew,
      paths: [...group.flatMap(({ ownPaths }) => ownPaths), ...first.filterPaths()],
      partlyExplained: group.flatMap(({ partlyExplained = [] }) => partlyExplained),
      sessions: group.flatMap(({ session }) => session ?? []),
    };
  });
  return changes.filter(({ isNew, verdict }) => !isNew || verdict !== "same");
}

/** The routes that a new session passes, and the attributes that it gives them. */
function newDifference(conditions: Conditions, user: PolicyUser): Difference {
  const from = (before: () => Diagram): Difference =>
    userDifference(conditions, { ...user, diagramOn: (side) => (side === "after" ? user.diagramOn(side) : before()) });
  const passed = from(() => BLOCK);
  if (passed.verdict === "same") return passed;
  const { modifies } = from(() => conditions.diagrams.choice(user.diagramOn("after"), PASS, BLOCK));
  return { ...passed, modifies };
}

export function compareRoutes(
  conditions: Conditions,
  versions: readonly IpVersion[],
  diagramOn: PolicyUser["diagramOn"],
): Difference {
  return differenceOf(conditions, () => ({ ...onSides(diagramOn), inputs: routeInputs(conditions, versions) }));
}

/** Undefined for a family whose routes are no IP prefixes, such as EVPN. */
export function versionOfFamily(family: string): IpVersion | undefined {
  const version = PREFIX_FAMILY.exec(family)?.groups?.["version"];
  return version === undefined ? undefined : version === "v4" ? "ipv4" : "ipv6";
}

function userDifference(conditions: Conditions, { session, versions = [], diagramOn, doubt }: PolicyUser): Difference {
  if (doubt !== undefined) return unknownDifference([doubt]);
  if (session === undefined) return compareRoutes(conditions, versions, diagramOn);
  const version = versionOfFamily(session.family);
  if (version !== undefined) return compareRoutes(conditions, [version], diagramOn);
  const difference = compareRoutes(conditions, ["ipv4", "ipv6"], diagramOn);
  if (difference.verdict === "same") return difference;
  return differenceOf(conditions, () => ({
    ...onSides(diagramOn),
    inputs: otherRouteInputs(conditions, session.family),
  }));
}

function subjectOf(filters: readonly NamedFilter[]): NamedFilter {
  const [first = { kind: "BGP", name: "default policy" }, ...others] = filters;
  const rest = others.map(({ kind, name }) => (kind === first.kind ? name : `${kind} ${name}`));
  return { kind: first.kind, name: [first.name, ...rest].join(" and ") };
}

function namesOf(filters: readonly NamedFilter[]): string | undefined {
  const { kind, name } = subjectOf(filters);
  return filters.length === 0 ? undefined : `${kind} ${name}`;
}

function sessionText({ peer, vrf, family, direction }: Session): string {
  const place = vrf === undefined ? "" : ` in VRF ${vrf}`;
  return `peer ${peer}${place} (${family} ${direction})`;
}
