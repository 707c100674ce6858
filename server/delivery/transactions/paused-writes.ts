/** Writes are refused to a paused device and for a paused service. Imports and drift checks continue. */
import { isAtOrBelow } from "../../../model/path.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceWrites, RevisionBody } from "../../../services/desired-state.ts";
import { type Reason, deviceReason, withCommand } from "../../../plan/review/reason.ts";

/** A device that would be written to, and the digest of its section of the plan. */
export type PlannedWrites = { readonly device: string; readonly section: string } | UnreadWrites;

interface UnreadWrites {
  readonly device: string;
  readonly changes: readonly { readonly path: string }[];
  readonly desired: DeviceWrites | undefined;
  /** The services that are put or removed. Undefined for an edit or a rollback. */
  readonly services: ReadonlySet<string> | undefined;
}

/**
 * The reasons to refuse these writes, each with its remedy. An operation counts for the service that caused it. One
 * that corrects drift or rolls back counts for every service that owns a node it writes.
 */
export async function pausedReasons(store: GraphStore, planned: readonly PlannedWrites[]): Promise<readonly Reason[]> {
  const devices = planned.map(({ device }) => device);
  return [...(await pausedDeviceReasons(store, devices)), ...(await pausedServiceReasons(store, planned, () => true))];
}

export async function pausedDeviceReasons(store: GraphStore, ids: readonly string[]): Promise<readonly Reason[]> {
  const records = await Promise.all(ids.map((id) => store.device(id)));
  const names = records.flatMap((record) => (record?.state === "paused" ? [record.name] : []));
  return names.map((name) =>
    withCommand(deviceReason("paused", name, `${name} is paused`), `tenure device resume ${name}`),
  );
}

/** Those of the reasons that come from the chosen services. */
export async function pausedServiceReasons(
  store: GraphStore,
  planned: readonly PlannedWrites[],
  isChosen: (service: string) => boolean,
): Promise<readonly Reason[]> {
  const paused = new Set(
    (await store.services()).flatMap((each) => (each.paused && isChosen(each.name) ? each.name : [])),
  );
  const services = new Set<string>();
  // Sections can be large, so they are read only if a service is paused.
  if (paused.size > 0)
    for (const each of planned) for (const name of await servedBy(store, each, paused)) services.add(name);
  return [...services].sort().map(pausedService);
}

/** A pause belongs to a name, so a rename would end it. */
export async function pausedRenames(store: GraphStore, body: RevisionBody | undefined): Promise<readonly Reason[]> {
  const renamed = new Set(body?.services.flatMap((write) => (write.kind === "put" ? (write.renamedFrom ?? []) : [])));
  const services = renamed.size === 0 ? [] : await store.services();
  return services.flatMap(({ name, paused }) => (paused && renamed.has(name) ? pausedService(name) : []));
}

function pausedService(name: string): Reason {
  const reason: Reason = { code: "paused", subject: { kind: "service", name }, message: `service ${name} is paused` };
  return withCommand(reason, `tenure service resume ${name}`);
}

/** Which of these services the writes are for. */
async function servedBy(
  store: GraphStore,
  planned: PlannedWrites,
  among: ReadonlySet<string>,
): Promise<readonly string[]> {
  const { links = [] } = (await store.desiredDevice(planned.device)) ?? {};
  const owned = links
    .concat("section" in planned ? [] : (planned.desired?.putLinks ?? []))
    .filter(({ relation, service }) => relation === "owns" && among.has(service));
  // An entry is written with all that is in it.
  const ownersOf = (path: string): readonly string[] =>
    owned.filter((link) => isAtOrBelow(link.path, path)).map(({ service }) => service);
  if (!("section" in planned))
    return planned.changes.flatMap(({ path }) => ownersOf(path)).filter((name) => planned.services?.has(name) ?? true);
  const { operations } = JSON.parse(await store.documents.getText(planned.section)) as Pick<PlanSection, "operations">;
  return operations.flatMap(({ path, causes }) =>
    causes.flatMap((cause) => {
      if (cause.kind === "service-put" || cause.kind === "service-remove")
        return among.has(cause.service) ? [cause.service] : [];
      return ownersOf(path);
    }),
  );
}
