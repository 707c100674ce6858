/** Writes are refused to a paused device and for a paused service. Imports and drift checks continue. */
import { isAtOrBelow } from "../../model/path.ts";
import type { PlanSection } from "../../plan/documents/plan-document.ts";
import type { GraphStore } from "../../graph/store.ts";

/** A device that would be written to, and the digest of its section of the plan. */
export interface PlannedWrites {
  readonly device: string;
  readonly section: string;
}

/**
 * The reasons to refuse these writes, each with its remedy. An operation counts for the service that caused it. One
 * that corrects drift or rolls back counts for every service that owns a node it writes.
 */
export async function pausedReasons(store: GraphStore, planned: readonly PlannedWrites[]): Promise<readonly string[]> {
  const records = await Promise.all(planned.map(({ device }) => store.device(device)));
  const devices = records.flatMap((record) => (record?.state === "paused" ? [record.name] : []));
  const paused = new Set((await store.services()).filter((each) => each.paused).map(({ name }) => name));
  const services = new Set<string>();
  // Sections can be large, so they are read only if a service is paused.
  if (paused.size > 0)
    for (const each of planned) for (const name of await servedBy(store, each, paused)) services.add(name);
  return [
    ...devices.map((name) => `${name} is paused. Run: tenure device resume ${name}`),
    ...[...services].sort().map((name) => `service ${name} is paused. Run: tenure service resume ${name}`),
  ];
}

/** Which of these services a section writes for. */
async function servedBy(
  store: GraphStore,
  { device, section }: PlannedWrites,
  among: ReadonlySet<string>,
): Promise<readonly string[]> {
  const { operations } = JSON.parse(await store.documents.getText(section)) as Pick<PlanSection, "operations">;
  const desired = await store.desiredDevice(device);
  const owned = (desired?.links ?? []).filter(({ relation, service }) => relation === "owns" && among.has(service));
  return operations.flatMap(({ path, causes }) =>
    causes.flatMap((cause) => {
      if (cause.kind === "service-put" || cause.kind === "service-remove")
        return among.has(cause.service) ? [cause.service] : [];
      // An entry is written with all that is in it.
      return owned.filter((link) => isAtOrBelow(link.path, path)).map(({ service }) => service);
    }),
  );
}
