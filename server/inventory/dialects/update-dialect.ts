/**
 * Moves a CLI device to the dialect of its present profile, without contacting it. Each step can be repeated, and the
 * device's module set is written last, so the next call completes an interrupted one.
 */
import { randomUUID } from "node:crypto";
import { readObservation } from "../../../graph/documents/typed-documents.ts";
import { createMutex } from "../../../graph/mutex.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { StatusWrite } from "../../../services/desired-state.ts";
import { writesBetween } from "../../../services/ownership/writes-between.ts";
import { IN_SYNC } from "../devices/device-views.ts";
import { recordSeen, seenRevision } from "../devices/record-condition.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import { type DialectRevision, dialectRevisions } from "./dialect-revisions.ts";
import { type CliDevice, type DialectContext, cliDevice, presentModuleSet } from "./present-modules.ts";
import { UntranslatableError, moveBetween, translateDesired, translateObservation } from "./translate.ts";
import { addGuessedOrders } from "../devices/behaviour/stored-behaviour.ts";
import { emptyBody } from "../../base/stored/empty-body.ts";

const ACTOR = "tenure";

/** One device at a time, because several may change the status of one service. */
const updates = createMutex();

/** False if it must wait: a transaction finishes in the dialect in which it began. Does nothing for other providers. */
export async function updateDialect(context: DialectContext, id: string): Promise<boolean> {
  if ((await outdatedDevice(context, id)) === undefined) return true;
  return updates.run(async () => {
    const device = await outdatedDevice(context, id);
    if (device === undefined) return true;
    if (isInTransaction(context.store, id)) return false;
    await commitTranslation(context, device);
    const [last] = await dialectRevisions(context.store, id);
    if (last !== undefined) await carrySyncState(context, id, last);
    await updateRecord(context, device);
    return true;
  });
}

/** For `device set` and an import, which also replace a configuration that cannot be translated. */
export function updateIfPossible(context: DialectContext, id: string): Promise<boolean> {
  return updateDialect(context, id).catch((error: unknown) => {
    if (error instanceof UntranslatableError) return false;
    throw error;
  });
}

async function outdatedDevice(context: DialectContext, id: string): Promise<CliDevice | undefined> {
  const device = await cliDevice(context, id);
  if (device === undefined) return undefined;
  const [imported] = await context.store.moduleSets(id);
  for (const stored of new Set([device.record.moduleSet, imported?.moduleSet]))
    if (stored !== undefined && stored !== (await presentModuleSet(context, device, stored))) return device;
  return undefined;
}

export function isInTransaction({ transactions }: GraphStore, id: string): boolean {
  return transactions.list().some(({ concluded, devices }) => concluded !== true && id in devices);
}

async function commitTranslation(context: DialectContext, device: CliDevice): Promise<void> {
  const { store } = context;
  const { id } = device.record;
  const follows = await store.newestRevision({ kind: "device", id });
  const revision = await store.currentRevision();
  const earlier = await store.desiredDevice(id, { revision });
  const move =
    earlier && (await moveBetween(context, earlier, await presentModuleSet(context, device, earlier.moduleSet)));
  if (earlier === undefined || move === undefined) return;
  const translated = await translateDesired(context, move, earlier);
  const writes = writesBetween(earlier, translated.device);
  const put = writes.put.map((each) => ({ ...each, keptSince: translated.device.items.get(each.item.path)?.since }));
  const names = [...new Set(earlier.links.map(({ service }) => service))];
  const { services } = await store.desiredState({ devices: [], services: names }, { revision });
  const statuses = [...services.values()].flatMap(({ name, status: stored }): StatusWrite | [] => {
    const status = translated.statusOf(name, stored);
    return status === stored ? [] : { service: name, status };
  });
  await addGuessedOrders(store, id, translated.guessedOrders);
  await recordFirstModuleSet(store, id, earlier.moduleSet);
  const title = `Use the present patterns of profile ${device.profile.name}`;
  await store.commitRevision({
    body: { ...emptyBody, devices: [{ ...writes, put }], statuses },
    key: `dialect/${id}/${String(follows)}`,
    actor: ACTOR,
    cause: { kind: "record", submission: "dialect", title, translates: follows },
    statusesAt: revision,
    staleReasons: async () =>
      (await store.newestRevision({ kind: "device", id })) === follows ? [] : [`${earlier.name} was changed meanwhile`],
  });
}

/** Rules and queries need it to read a translated revision, so it is recorded before that exists. */
async function recordFirstModuleSet(store: GraphStore, id: string, present: string): Promise<void> {
  if ((await store.device(id))?.firstModuleSet !== undefined) return;
  const firstModuleSet = (await dialectRevisions(store, id)).at(-1)?.from ?? present;
  await store.updateDevice({ id, set: { firstModuleSet }, actor: ACTOR, key: `dialect/${randomUUID()}` });
}

/** What the last read showed, drift included, is as true of the new revision as of the one that it translates. */
export async function carrySyncState(
  context: DialectContext,
  id: string,
  last: Pick<DialectRevision, "revision" | "translates">,
): Promise<void> {
  const { store } = context;
  const carried = (revision: number): number =>
    revision >= last.translates ? Math.max(revision, last.revision) : revision;
  const seen = await seenRevision(store, id);
  if (seen !== undefined) await recordSeen(store, id, carried(seen));
  const sync = await store.condition({ kind: "device", id }, IN_SYNC);
  if (sync?.revision === undefined || sync.revision >= last.revision) return;
  const { time, record, describes: _describes, ...entry } = sync;
  const observation = sync.observation && (await unlessPruned(presentObservation(context, sync.observation)));
  await store.recordCondition({
    ...entry,
    revision: carried(sync.revision),
    observation,
    foundAt: time,
    foundIn: record,
  });
}

/** A stored read in the dialect of its device's present profile. */
export async function presentObservation(context: DialectContext, digest: string): Promise<string> {
  const { device: id, moduleSet } = await readObservation((each) => context.store.documents.getText(each), digest);
  const device = await cliDevice(context, id);
  if (device === undefined) return digest;
  return translateObservation(context, digest, await presentModuleSet(context, device, moduleSet));
}

/** The announcement of a CLI device is a digest of the earlier dialect, and would refuse the next read. */
async function updateRecord(context: DialectContext, device: CliDevice): Promise<void> {
  const { store } = context;
  const { id, moduleSet: stored } = device.record;
  if (stored === undefined) return;
  const moduleSet = await presentModuleSet(context, device, stored);
  // An interrupted move of release 0.15 or earlier has not recorded it.
  const firstModuleSet = device.record.firstModuleSet ?? (await dialectRevisions(store, id)).at(-1)?.from;
  const set = { moduleSet, firstModuleSet, announcement: undefined };
  await store.updateDevice({ id, set, actor: ACTOR, key: `dialect/${randomUUID()}` });
}
