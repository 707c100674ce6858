/**
 * Dependency cycles between services. An instance is grounded if each item it depends on is unowned, is its own,
 * existed before any service owned it, or is owned by a grounded instance. Other instances could not have been created
 * one at a time and could not be removed cleanly in any order, so a submission with one is refused. Only links count:
 * an unowned item is never a cause, whether it exists (rule 4 keeps it) or not (rule 7).
 */
import type { Diagnostic, DiagnosticPlace, SourcePosition } from "../../../model/diagnostic.ts";
import type { DeviceId, ServiceLink } from "../../desired-state.ts";
import { linkedNode } from "../link-index.ts";
import { appendTo, getOrCreate } from "../../../model/grouped.ts";

/** An instance that is put, with the places of its `depends` rules. */
export interface SubmittedDependencies {
  readonly name: string;
  readonly position: SourcePosition;
  readonly depends: readonly { readonly device: DeviceId; readonly path: string; readonly writer: SourcePosition }[];
}

export interface DependencyQuestion {
  /** The links after the submission: of the submitted instances and, transitively, of the owners they depend on. */
  readonly links: Iterable<ServiceLink>;
  readonly submitted: readonly SubmittedDependencies[];
  readonly deviceName: (device: DeviceId) => string;
}

export type DependencyDiagnosticCode = "dependency-cycle";

/**
 * One diagnostic of code `dependency-cycle` for each cycle that an instance of the submission is in or leads to, with
 * the places of the `depends` rules on it. Linear in links.
 */
export function dependencyCycles({ links, submitted, deviceName }: DependencyQuestion): readonly Diagnostic[] {
  if (submitted.every((each) => each.depends.length === 0)) return [];
  const waiting = waitingServices([...links].filter(({ absent }) => absent !== true));
  const places = placesOf(submitted);
  const told = new Set<string>();
  const diagnostics: Diagnostic[] = [];
  for (const { name, position } of [...submitted].sort((a, b) => (a.name < b.name ? -1 : 1))) {
    if (!waiting.has(name) || told.has(name)) continue;
    const trail = trailFrom(name, waiting);
    for (const step of trail) told.add(step.service);
    diagnostics.push(
      diagnosticOf(trail, {
        name: deviceName,
        places,
        instance: { kind: "source", position } satisfies DiagnosticPlace,
      }),
    );
  }
  return diagnostics;
}

/** A dependency that no grounded instance meets. */
interface Wait {
  readonly service: string;
  readonly device: DeviceId;
  readonly path: string;
  readonly owners: readonly string[];
}

/** The first unmet dependency of each service that is not grounded. Computes the least fixpoint. */
function waitingServices(links: readonly ServiceLink[]): ReadonlyMap<string, Wait> {
  const owners = new Map<string, Set<string>>();
  const existed = new Set<string>();
  const items = new Map<string, string[]>();
  for (const link of links) {
    if (link.relation !== "owns") continue;
    const item = linkedNode(link);
    getOrCreate(owners, item, () => new Set<string>()).add(link.service);
    appendTo(items, link.service, item);
    if (link.existedBefore !== undefined) existed.add(item);
  }
  const waits = new Map<string, Map<string, Wait>>();
  const sorted = new Map<string, readonly string[]>();
  const waiters = new Map<string, string[]>();
  for (const link of links) {
    const item = linkedNode(link);
    const holders = owners.get(item);
    if (link.relation !== "depends" || holders === undefined || holders.has(link.service) || existed.has(item))
      continue;
    const { service, device, path } = link;
    getOrCreate(waits, service, () => new Map<string, Wait>()).set(item, {
      service,
      device,
      path,
      owners: getOrCreate(sorted, item, () => [...holders].sort()),
    });
    appendTo(waiters, item, service);
  }
  const grounded = [...items.keys()].filter((service) => !waits.has(service));
  for (let service = grounded.pop(); service !== undefined; service = grounded.pop()) {
    for (const item of items.get(service) ?? []) {
      for (const waiter of waiters.get(item) ?? []) {
        const left = waits.get(waiter);
        if (left?.delete(item) !== true || left.size > 0) continue;
        waits.delete(waiter);
        grounded.push(waiter);
      }
      waiters.delete(item);
    }
  }
  const first = new Map<string, Wait>();
  for (const [service, left] of waits) {
    const [wait] = [...left].sort(([a], [b]) => (a < b ? -1 : 1));
    if (wait !== undefined) first.set(service, wait[1]);
  }
  return first;
}

/** Follows dependencies to their owners until a service repeats. The last step closes the cycle. */
function trailFrom(start: string, waiting: ReadonlyMap<string, Wait>): readonly Wait[] {
  const trail = new Map<string, Wait>();
  for (let wait = waiting.get(start); wait !== undefined && !trail.has(wait.service);) {
    trail.set(wait.service, wait);
    // No owner is grounded, so each has an unmet dependency.
    wait = waiting.get(wait.owners[0] ?? "");
  }
  return [...trail.values()];
}

interface Telling {
  readonly name: (device: DeviceId) => string;
  readonly places: ReadonlyMap<string, DiagnosticPlace>;
  readonly instance: DiagnosticPlace;
}

function diagnosticOf(trail: readonly Wait[], { name, places, instance }: Telling): Diagnostic {
  const steps = trail.map((wait) => `${wait.service} -> ${name(wait.device)} ${wait.path}`);
  const last = trail.at(-1);
  const back = last?.owners[0] ?? "";
  const said = trail.flatMap((wait) => places.get(`${wait.service} ${linkedNode(wait)}`) ?? []);
  return {
    code: "dependency-cycle" satisfies DependencyDiagnosticCode,
    severity: "error",
    message: `dependency cycle between services: ${[...steps, back].join(" -> ")}`,
    places: said.length > 0 ? said : [instance],
    expected: "dependencies without a cycle",
    remedy: `remove one of these \`depends\` rules, or let ${last?.service ?? ""} own ${last?.path ?? ""} as well`,
  };
}

function placesOf(submitted: readonly SubmittedDependencies[]): ReadonlyMap<string, DiagnosticPlace> {
  return new Map(
    submitted.flatMap(({ name, depends }) =>
      depends.map(
        (each) => [`${name} ${linkedNode(each)}`, { kind: "source", position: each.writer } as const] as const,
      ),
    ),
  );
}
