/** The devices that a selector names, each with the last version of its running configuration. Contacts no device. */
import type { Gap, QueryModel } from "../../../analysis/query/subject.ts";
import { neededReads } from "../../../analysis/query/unread-lines.ts";
import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { DeviceRead } from "../../../contract/api/queries/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { StoredVersion } from "../../../graph/running/segment.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import type { DataTree } from "../../../model/tree.ts";
import { SecretError } from "../../../runtime/secrets/secrets.ts";
import { modelOf } from "../compliance/rule-readers.ts";
import { readScopeReport } from "../../inventory/devices/import/device-scope.ts";
import { REPLACED } from "../../inventory/devices/record-condition.ts";
import { skippedReads } from "../../inventory/devices/skipped-reads.ts";
import { UntranslatableError, moveBetween } from "../../inventory/dialects/translate.ts";
import { badRequest } from "../../base/request-error.ts";
import { deactivatedTree, versionTree } from "../../inventory/running/version-tree.ts";
import { lastReadOf, latestVersion } from "../../inventory/running/versions.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { type Fleet, type FleetDevice, type RunningData, fleetAt } from "./fleet-at.ts";
import { quarantineOf } from "../../inventory/transactions/quarantined.ts";

const NEVER_READ: Gap = { reason: "not-read", message: "never read, so its running configuration is unknown" };

/** Rules, owners and provider configs are the present ones. Errors: those of `fleetAt`. */
export async function runningFleet(
  context: ServerContext,
  selector: string | undefined,
  { revision, at }: RevisionQuery = {},
): Promise<Fleet> {
  if ((revision ?? at) !== undefined)
    throw badRequest("running configuration is searched as last read; give no revision or time");
  const fleet = await fleetAt(context, selector, {}, { isPast: false });
  const devices: FleetDevice[] = [];
  for (const { record } of fleet.devices) devices.push(await runningDevice(context, record));
  return { ...fleet, devices, isRunning: true };
}

/** Undefined for desired state. */
export function deviceReads({ devices, isRunning }: Fleet): readonly DeviceRead[] | undefined {
  return isRunning && devices.flatMap(({ running }) => running?.read ?? []);
}

export function runningDevice(context: ServerContext, record: DeviceRecord): Promise<FleetDevice> {
  return withLastVersion(context, record).catch((error: unknown) => unread(record, damage(error)));
}

async function withLastVersion(context: ServerContext, record: DeviceRecord): Promise<FleetDevice> {
  const { store } = context;
  const version = await latestVersion(store, record.id);
  if (version === undefined) return unread(record, NEVER_READ);
  const readAt = await lastReadOf(store, version);
  const ageSeconds = Math.max(0, Math.floor((store.clock.history().now - Date.parse(readAt)) / 1000));
  const gaps = (await doubts(store, record.id, readAt)).map((message): Gap => ({ reason: "not-read", message }));
  const reach = await store.condition({ kind: "device", id: record.id }, "Reachable");
  const readError = reach?.status === "false" ? reach.message : undefined;
  const model = await presentModel(context, record, version);
  const skipped = skippedReads(record, context.profileOf(record), model.schema);
  const { content, moduleSet, scopeReport } = version;
  return {
    record,
    model,
    running: {
      read: { device: record.name, version: version.version, readAt, ageSeconds, readError },
      stamp: JSON.stringify([content, moduleSet, record.moduleSet, scopeReport, gaps, skipped.map(({ name }) => name)]),
      load: () => loadVersion(context, version, { gaps, skipped }).catch(damage),
    },
  };
}

/** The reasons to believe that the device no longer runs what was read. Age alone is none. */
async function doubts(store: GraphStore, id: string, readAt: string): Promise<readonly string[]> {
  const found: string[] = [];
  const missed = store.running.reads.all.get(id)?.missed;
  if (missed !== undefined) found.push(`a later read was not recorded: ${missed.reason}`);
  const replaced = await store.condition({ kind: "device", id }, REPLACED);
  if (replaced?.status === "true" && replaced.time > readAt) found.push("it may be new hardware, which was never read");
  // Even a later read may show a pending confirmed commit, which then rolls back.
  if ((await quarantineOf(store, id)) !== undefined) found.push("a plan's change of it is unresolved");
  return found;
}

function unread(record: DeviceRecord, gap: Gap): FleetDevice {
  return {
    record,
    model: undefined,
    running: { read: { device: record.name }, stamp: "", load: () => Promise.resolve(gap) },
  };
}

/** The model of the tree that `versionTree` gives. */
async function presentModel(context: ServerContext, record: DeviceRecord, version: StoredVersion): Promise<QueryModel> {
  const move = await moveBetween(context, version, record.moduleSet ?? version.moduleSet);
  return modelOf(context, record, (move ?? version).moduleSet);
}

async function loadVersion(
  context: ServerContext,
  version: StoredVersion,
  { gaps, skipped }: Pick<RunningData, "gaps" | "skipped">,
): Promise<RunningData> {
  const { tree } = await versionTree(context, version);
  const scope = await readScopeReport(context.store, version.scopeReport);
  const loadDeactivated = (): Promise<DataTree | undefined> => deactivatedTree(context, version);
  return { tree, loadDeactivated, scope, gaps, skipped: neededReads(skipped, tree) };
}

/** One damaged version must not fail the answer for a whole fleet. */
export function damage(error: unknown): Gap {
  if (!(isLostDocument(error) || error instanceof SecretError || error instanceof UntranslatableError)) throw error;
  return { reason: "not-read", message: `its last version cannot be opened: ${(error as Error).message}` };
}
