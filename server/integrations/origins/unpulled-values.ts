/**
 * Counts the values that changes outside the files gave an origin's devices, and that no service states.
 *
 * A directory may state only a part of a device. It then left out values when it first got services there, and its next
 * put accepts any others as well. Here the oldest service is of revision 5, and the last put gave revision 8:
 *
 *     revisions of the values in no service   counted
 *     6, 9                                    both: the origin stated the whole device
 *     1, 6, 9                                 that of 9
 */
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { appendTo } from "../../../model/grouped.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { isWithin, listPathText } from "../../../model/path.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import { type UnstatedValue, unstatedValues } from "../../../services/discovery/unstated-values.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import type { CacheKind } from "../../base/caches.ts";
import { discoveryTargets, originShare } from "../../intent/services/discovery.ts";
import type { RequestContext } from "../../inventory/request-context.ts";

export type Unpulled = NonNullable<OriginStatus["notPulled"]>;

interface Subject {
  readonly origin: string;
  /** Its id. */
  readonly device: string;
  /** The revision of the origin's oldest service on it. */
  readonly adopted: number;
  readonly lastPut: number;
}

const OF_ORIGIN: CacheKind<Unpulled> = { name: "unpulled", bytes: ({ devices }) => 50 * devices.length };
const OF_DEVICE: CacheKind<{ readonly count: number }> = { name: "unpulled-of-device", bytes: () => 50 };

/** A device is read only if it was written since its oldest service, and again only after it or its services change. */
export async function unpulledValues(context: RequestContext, origin: string, lastPut: number): Promise<Unpulled> {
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

/** A document need not state a default. */
async function countOn(context: RequestContext, subject: Subject): Promise<number> {
  const { device, adopted, lastPut } = subject;
  const target = await (await discoveryTargets(context))(device);
  if (target === undefined) return 0;
  const all = unstatedValues(target);
  const fresh = all.filter(({ since }) => since > lastPut);
  const earlier = all.filter(({ since, isDefault }) => since <= lastPut && !isDefault);
  const leftOut = earlier.filter(({ since }) => since <= adopted);
  const isSmallPart = leftOut.length > target.desired.links.length;
  if (leftOut.length === earlier.length || isSmallPart) return fresh.length;
  const lacking = await notRebuilt(context, subject, earlier);
  return fresh.length + (lacking.every(({ since }) => since > adopted) ? lacking.length : 0);
}

/** A resource also gives an empty device supporting nodes to which it has no link. Finding them costs a put. */
async function notRebuilt(
  context: RequestContext,
  { origin, device }: Subject,
  values: readonly UnstatedValue[],
): Promise<readonly UnstatedValue[]> {
  const share = await originShare(context, await context.device(device), origin);
  const rest = new Set(share?.rest.map(({ path }) => path));
  return values.filter(({ path }) => isWithin(path, rest) || rest.has(listPathText(path)));
}
