/** The revision body of a plan that was made before its devices moved to another dialect. */
import { entriesFor, sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { DeviceWrites, RevisionBody } from "../../../services/desired-state.ts";
import { translateBody } from "../../../services/dialects/translate-body.ts";
import { basisReasons } from "../../../services/ownership/basis.ts";
import { deviceAfter } from "../../../services/ownership/writes-between.ts";
import type { CacheKind } from "../../base/caches.ts";
import { type DialectRevision, dialectRevisions } from "./dialect-revisions.ts";
import type { DialectContext } from "./present-modules.ts";
import { moveBetween, translateDesired } from "./translate.ts";
import { withoutLinks } from "../../../services/ownership/decommission.ts";

interface DeviceRevision extends DialectRevision {
  readonly device: string;
}

const BODIES: CacheKind<RevisionBody> = { name: "present-bodies", bytes: (body) => 3 * JSON.stringify(body).length };

/** A device on which the body was already stale keeps its earlier module set in the basis, so the body stays stale. */
export async function presentBody(context: DialectContext, digest: string): Promise<RevisionBody> {
  const { store, caches } = context;
  const stored = await sharedDocument<RevisionBody>((each) => store.documents.getText(each), digest);
  if (stored.removedDevices !== undefined) return decommissioning(context, stored);
  const missed = await missedRevisions(context, stored);
  if (missed.length === 0) return stored;
  return caches.load(BODIES, `${digest} ${missed.map(({ revision }) => revision).join()}`, async () => {
    let body = stored;
    for (const each of missed) body = await across(context, body, each);
    return body;
  });
}

/** Such a body ends all links of its devices, whatever their paths. Its basis names only their services. */
async function decommissioning({ store }: DialectContext, body: RevisionBody): Promise<RevisionBody> {
  const devices: DeviceWrites[] = [];
  for (const writes of body.devices) {
    const hasMoved = (await store.device(writes.device))?.firstModuleSet !== undefined;
    const desired = hasMoved ? await store.desiredDevice(writes.device) : undefined;
    devices.push(desired === undefined ? writes : withoutLinks(desired));
  }
  return { ...body, devices };
}

/** Oldest first for each device. */
async function missedRevisions({ store }: DialectContext, { basis }: RevisionBody): Promise<readonly DeviceRevision[]> {
  const missed: DeviceRevision[] = [];
  for (const { device, moduleSet } of basis.devices) {
    if ((await store.device(device))?.provider !== "cli") continue;
    const all = await dialectRevisions(store, device);
    if (all[0]?.to === moduleSet) continue;
    const since = all.slice(0, all.findIndex(({ from }) => from === moduleSet) + 1);
    missed.push(...since.reverse().map((each) => ({ ...each, device })));
  }
  return missed;
}

async function across(context: DialectContext, body: RevisionBody, missed: DeviceRevision): Promise<RevisionBody> {
  const { store } = context;
  const { device, revision } = missed;
  const state = await store.desiredState({ devices: [device], services: [] }, { revision: revision - 1 });
  const basis = { devices: entriesFor(body.basis.devices, [device]), services: [], definitions: [] };
  const earlier = state.devices.get(device);
  if (earlier === undefined || basisReasons(state, basis).length > 0) return body;
  const move = await moveBetween(context, earlier, missed.to);
  const before = await store.desiredDevice(device, { revision });
  if (move === undefined || before === undefined) return body;
  const [writes] = entriesFor(body.devices, [device]);
  return translateBody(body, before, await translateDesired(context, move, deviceAfter(earlier, writes)));
}
