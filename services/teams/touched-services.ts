/** The services with a team that a plan touches: through their nodes, or by changing them. */
import { grouped } from "../../model/grouped.ts";
import { listPathText, subtreeRoots } from "../../model/path.ts";
import type { TouchedService } from "../../plan/approval/team-consent.ts";
import type { ConsentReason } from "../../plan/documents/team-consent.ts";
import type { DesiredDevice, RevisionBody, ServiceLink, ServiceState, ServiceWrite } from "../desired-state.ts";
import { instancesEqual } from "../ownership/instance-differences.ts";
import { SortedPaths } from "../ownership/sorted-paths.ts";

export interface NodeChange {
  readonly path: string;
  readonly op: "create" | "replace" | "move" | "delete" | "ownership";
  /** The subtree that the change shuts down, if any. */
  readonly shutsDown?: string | undefined;
}

/** Teams by service name. */
export type Teams = ReadonlyMap<string, string>;

export function teamOf(service: Pick<ServiceState, "details"> | ServiceWrite | undefined): string | undefined {
  return service !== undefined && "details" in service ? service.details.inputs?.team : undefined;
}

/** One reason for each service, from the first change that touches it. */
export function touchedOnDevice(
  { name: device, links }: Pick<DesiredDevice, "name" | "links">,
  changes: readonly NodeChange[],
  teams: Teams,
): readonly TouchedService[] {
  const byPath = grouped(
    links.filter(({ service }) => teams.has(service)),
    ({ path }) => path,
  );
  const found = new Map<string, TouchedService>();
  for (const change of changes)
    for (const { service, path, relation } of linksTouchedBy(change, byPath)) {
      const team = teams.get(service);
      if (team === undefined || found.has(service)) continue;
      const changed = change.path === path ? {} : { changed: change.path };
      found.set(service, { team, service, change: change.op, device, path, relation, ...changed });
    }
  return [...found.values()];
}

function linksTouchedBy(
  { path, op, shutsDown }: NodeChange,
  byPath: ReadonlyMap<string, readonly ServiceLink[]>,
): readonly ServiceLink[] {
  const at = (each: string): readonly ServiceLink[] => byPath.get(each) ?? [];
  if (op === "ownership") return at(path);
  const sorted = SortedPaths.of(byPath);
  // In desired state, the order of a list has the path of the list.
  const below = [...sorted.below(path), ...(op === "move" ? sorted.startingWith(`${path}[`) : [])];
  const roots = subtreeRoots(path);
  const entry = roots.findIndex(isListEntry);
  // A leaf or a value of a leaf-list is part of its list entry, and of the containers in between.
  const holders = new Set(entry < 0 ? roots : roots.slice(0, entry + 1));
  const above = roots
    .slice(1)
    .flatMap(at)
    .filter((link) => link.absent === true || link.scope === "subtree" || (holders.has(link.path) && !link.implied));
  if (shutsDown !== undefined) below.push(...sorted.below(shutsDown), shutsDown);
  return [...at(path), ...below.flatMap(at).filter(({ absent }) => absent !== true), ...above];
}

function isListEntry(path: string): boolean {
  const predicates = path.slice(listPathText(path).length);
  return predicates !== "" && !predicates.startsWith("[.=");
}

/** The stored services that the body removes or changes. */
export function changedServices(
  body: RevisionBody,
  stored: ReadonlyMap<string, ServiceState>,
): readonly TouchedService[] {
  const releasing = new Set(body.devices.flatMap(({ removeLinks }) => removeLinks.map(({ service }) => service)));
  const renamed = new Set(body.services.map((write) => (write.kind === "put" ? write.renamedFrom : undefined)));
  return body.services.flatMap((write): readonly TouchedService[] => {
    const before = stored.get(write.name);
    const team = teamOf(before);
    if (before === undefined || team === undefined) return [];
    const touch = (change: ConsentReason["change"]): readonly TouchedService[] => [
      { team, service: write.name, change },
    ];
    if (write.kind === "remove") return touch(renamed.has(write.name) ? "service-changed" : "service-removed");
    if (teamOf(write) !== team) return touch("service-team");
    return releasing.has(write.name) || !instancesEqual(before, write) ? touch("service-changed") : [];
  });
}

/** The services that the body breaks, also without changing a node of theirs: by a position or a `when` condition. */
export function brokenServices(
  { statuses }: RevisionBody,
  teams: Teams,
  nameOf: (device: string) => string,
): readonly TouchedService[] {
  return statuses.flatMap(({ service, status }) => {
    const team = teams.get(service);
    if (team === undefined || status.kind === "consistent") return [];
    return status.because
      .filter(({ revision }) => revision === 0)
      .map(
        ({ device, path }): TouchedService => ({ team, service, change: "inconsistent", device: nameOf(device), path }),
      );
  });
}
