/** Which stored instances are outdated now. */
import type { GraphStore } from "../../../../graph/store.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { readServiceDocuments } from "../../../../services/documents/documents.ts";
import type { OutdatedReason } from "../../../../services/inputs/outdated-reason.ts";
import { type PresentInputs, outdatedReasons, presentInputs } from "../../../../services/inputs/outdated.ts";
import { isResource } from "../../../../services/inputs/stored-text.ts";
import type { CacheContext, CacheKind } from "../../../base/caches.ts";

/** `at` is the source of the definitions, if that is a fixed revision. */
export async function readPresentInputs(
  store: GraphStore,
  at: Pick<GraphStore, "devices" | "definitions"> = store,
): Promise<PresentInputs> {
  const imported = await store.newestRevisions();
  return presentInputs(await at.devices(), await at.definitions(), (id) => imported.has(id));
}

/** By name; only those that have a reason. */
export async function outdatedServices(
  context: CacheContext,
  services: readonly ServiceState[],
): Promise<ReadonlyMap<string, readonly OutdatedReason[]>> {
  const { store } = context;
  const present = await readPresentInputs(store);
  const outdated = new Map<string, readonly OutdatedReason[]>();
  for (const service of services) {
    const reasons = outdatedReasons(service, present, await writtenTargets(context, service));
    if (reasons.length > 0) outdated.set(service.name, reasons);
  }
  return outdated;
}

const OLDER: CacheKind<{ readonly targets?: readonly string[] }> = { name: "older-targets", bytes: () => 500 };

/** An older release recorded no targets, but kept the whole document of a resource. */
export async function writtenTargets(
  { store, caches }: CacheContext,
  service: ServiceState,
): Promise<readonly string[] | undefined> {
  if (service.details?.inputs !== undefined || !isResource(service)) return service.details?.inputs?.targets;
  const { document } = service.definition;
  const { targets } = await caches.load(OLDER, document, async () => {
    const read = readServiceDocuments(service.name, await store.documents.getText(document));
    const [resource] = read.kind === "ok" ? read.value : [];
    return resource?.kind === "service" ? { targets: resource.targets.map(({ name }) => name) } : {};
  });
  return targets;
}
