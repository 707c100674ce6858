/** Counts the values that an origin has not pulled, on all its devices, and caches the counts. */
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { appendTo } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import { type OriginRevisions, unpulledValues } from "../../../services/pull/unpulled-values.ts";
import type { CacheKind } from "../../base/caches.ts";
import { originSurvey } from "../../intent/services/discovery.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

export type Unpulled = NonNullable<OriginStatus["notPulled"]>;

interface Subject extends OriginRevisions {
  readonly origin: string;
  /** Its id. */
  readonly device: string;
}

const OF_ORIGIN: CacheKind<Unpulled> = { name: "unpulled", bytes: ({ devices }) => 50 * devices.length };
const OF_DEVICE: CacheKind<{ readonly count: number }> = { name: "unpulled-of-device", bytes: () => 50 };

/** A device is read only if it was written since its oldest service, and again only after it or its services change. */
export async function countUnpulled(context: RequestContext, origin: string, lastPut: number): Promise<Unpulled> {
  const { store, caches } = context;
  const revision = await store.currentRevision();
  const counted = await caches.load(OF_ORIGIN, [revision, lastPut, origin].join(), () =>
    countValues(context, origin, lastPut),
  );
  const ids = new Set(counted.devices);
  const names = (await store.devices()).flatMap(({ id, name }) => (ids.has(id) ? name : []));
  return { values: counted.values, devices: sortNaturally(names, String) };
}

/** With the ids of the devices. */
async function countValues(context: RequestContext, origin: string, lastPut: number): Promise<Unpulled> {
  const { store, caches, closing } = context;
  const byDevice = new Map<string, ServiceState[]>();
  for (const service of await store.services()) for (const id of service.targets) appendTo(byDevice, id, service);
  const writes = await store.writesOfColumns("all");
  const devices: string[] = [];
  let values = 0;
  for (const [id, services] of byDevice) {
    const own = services.filter(({ details }) => isSubmitted({ directories: [origin] }, details?.origin));
    const adopted = own.reduce((oldest, { revision }) => Math.min(oldest, revision), lastPut);
    const written = writes.get(id)?.[0] ?? 0;
    if (own.length === 0 || written <= adopted) continue;
    await breathe();
    closing.throwIfAborted();
    const newest = services.reduce((last, { revision }) => Math.max(last, revision), 0);
    // A put that is later than every write of the device changes nothing for it.
    const stamp = [id, written, adopted, Math.min(lastPut, written), newest, services.length, origin].join();
    const subject = { origin, device: id, adopted, lastPut };
    const { count } = await caches.load(OF_DEVICE, stamp, async () => ({ count: await countOn(context, subject) }));
    values += count;
    if (count > 0) devices.push(id);
  }
  return { values, devices };
}

async function countOn(context: RequestContext, subject: Subject): Promise<number> {
  const found = await originSurvey(context, subject.device, subject.origin);
  return found === undefined ? 0 : (await unpulledValues(found.survey, subject, found.options)).length;
}
