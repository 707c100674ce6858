/** One sync: read, check, store the snapshot, update the inventory, plan. */
import type { RowDrop, SourceNote, SyncReport } from "../../../contract/api/sources/views.ts";
import { type LabelRules, labelsHeldInSync } from "../../delivery/scopes/protected-labels.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { changedMetadata } from "../../../model/device-metadata.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { conflict } from "../../base/request-error.ts";
import { heldNotes } from "./held-labels.ts";
import { type Match, type MatchInput, type Matches, matchDevices } from "./match-devices.ts";
import { readNetbox } from "./netbox/read-netbox.ts";
import { toSnapshot } from "./netbox/to-snapshot.ts";
import { dueServices } from "./plans/due-services.ts";
import { planChanges } from "./plans/source-plan.ts";
import { resolveHosts } from "./resolve-hosts.ts";
import type { SourceSettings } from "./settings.ts";
import { type Snapshot, confirmationCode, emptiedDevices, largeDrops, newlyHidden, vanishedVlans } from "./snapshot.ts";
import { type Binding, type SourceState, readSnapshot, writeSnapshot } from "../../intent/sources/source-files.ts";
import { type Updated, unfinished, updateInventory } from "./update-inventory.ts";

export interface SyncRequest {
  readonly actor: string;
  /** An admin started it. */
  readonly isAttended: boolean;
  readonly preview?: boolean | undefined;
  /** The code of the drop, held match or held labels that is accepted. */
  readonly confirm?: string | undefined;
}

export interface SyncContext extends RequestContext, Pick<LabelRules, "oidcRoles"> {
  readonly settings: SourceSettings;
  readonly secretRefs: readonly string[];
  readonly state: SourceState;
  /** The names of other sources, by the ids of their devices. */
  readonly foreign: ReadonlyMap<string, string>;
  readonly save: (change: Partial<SourceState>) => Promise<void>;
}

export async function syncSource(context: SyncContext, request: SyncRequest): Promise<SyncReport> {
  const { store, settings, state, foreign, save } = context;
  const { actor, isAttended, preview = false } = request;
  const { name: source, url } = settings;
  const time = new Date().toISOString();
  store.space.requireToStart();
  const rows = await readNetbox(settings, context.closing);
  // Ids mean nothing in another NetBox, so its devices are matched by name.
  const bindings =
    state.url === url
      ? state.bindings
      : state.bindings.map((each) => ({ ...each, id: -Math.abs(each.id), chassis: undefined }));
  const records = await recordsOf(store, bindings);
  const snapshot = await toSnapshot(rows, settings, context.secretRefs, { bindings, records });
  const { counts, leftOut, devices, stackedPeers } = snapshot;
  const drops = await dropsOf(context, snapshot);
  const code = drops.length === 0 ? undefined : confirmationCode(source, drops);
  if (code !== undefined && !preview && request.confirm !== code) throw dropError(source, drops, code);

  const resolved = await resolveHosts(devices, { bindings, records });
  const protectedLabels = await labelsHeldInSync(context);
  const { matches, kept, notes } = confirmedMatches(
    { settings, devices, bindings, records, resolved, foreign, isAttended, protectedLabels },
    request.confirm,
  );
  if (!preview) {
    await writeSnapshot(store, source, { source, url, time, counts, leftOut, devices, stackedPeers });
    // Before the inventory changes, so that after a crash the changes are still known as the source's.
    await save({ url, counts, bindings: [...kept, ...matches.map(unfinished)] });
  }
  const updated = await updateInventory(context, matches, { actor, preview });
  const bound = [...kept, ...updated.bindings];
  const due = await dueServices(context, bound, preview ? predicted(records, matches, updated) : await store.devices());
  const report = {
    source,
    preview,
    counts,
    drops,
    confirm: code,
    leftOut,
    devices: updated.changes,
    services: due.services,
  };
  const all = [...snapshot.notes, ...notes, ...due.notes];
  if (preview) return { ...report, notes: all };
  await save({ bindings: bound, notes: [...all, ...failureNotes(updated)] });
  const remember = (plan: SourceState["plan"]): Promise<void> => save({ plan });
  return {
    ...report,
    notes: all,
    ...(await planChanges(context, { settings, due, actor, previous: state.plan, remember })),
  };
}

async function dropsOf({ store, settings, state }: SyncContext, snapshot: Snapshot): Promise<readonly RowDrop[]> {
  const totals = largeDrops(state.counts, snapshot.counts, settings.maxDrop);
  const isCovered = settings.maxDrop === 100 || totals.some(({ kind }) => kind === "interfaces");
  const stored = await readSnapshot(store, settings.name);
  const last = stored?.url === settings.url ? stored : undefined;
  const emptied = isCovered || last === undefined ? [] : emptiedDevices(last.devices, snapshot.devices);
  const vlans = settings.maxDrop === 100 ? [] : vanishedVlans(last?.devices ?? [], snapshot.devices);
  return [...totals, ...emptied, ...vlans, ...newlyHidden(last, snapshot)];
}

export function confirmedMatches(input: MatchInput, confirm: string | undefined): Matches {
  const found = matchDevices({ ...input, confirm: input.isAttended ? confirm : undefined });
  const held = found.matches.flatMap((match) => match.held ?? []);
  const code = confirmationCode(input.settings.name, held);
  if (input.isAttended && confirm === code) return matchDevices({ ...input, protectedLabels: new Map() });
  return { ...found, notes: [...found.notes, ...heldNotes(input.settings.name, held, code)] };
}

function dropError(source: string, drops: readonly RowDrop[], code: string): Error {
  const listed = drops
    .filter(({ hidden }) => !hidden)
    .map(({ kind, before, after }) =>
      after === 0 && before === 0 ? `no ${kind}` : `${String(after)} ${kind} instead of ${String(before)}`,
    );
  const sentences = [
    ...(listed.length === 0 ? [] : [`NetBox lists ${listed.join(", ")}`]),
    ...drops.flatMap(({ kind, before, hidden }) => (hidden ? [`NetBox hides ${String(before)} of the ${kind}`] : [])),
  ];
  return conflict(
    "source-drop",
    `${sentences.join(". ")}. Nothing was changed`,
    `check the filters and the token's permissions. If this is intended: tenure source sync ${source} --confirm ${code}`,
  );
}

async function recordsOf(store: GraphStore, bindings: readonly Binding[]): Promise<readonly DeviceRecord[]> {
  const records = new Map((await store.devices()).map((record) => [record.id, record]));
  for (const { device } of bindings) {
    const removed = device === undefined || records.has(device) ? undefined : await store.device(device);
    if (removed !== undefined) records.set(removed.id, removed);
  }
  return [...records.values()];
}

function predicted(
  records: readonly DeviceRecord[],
  matches: readonly Match[],
  { changes }: Updated,
): readonly DeviceRecord[] {
  const edited = new Set(changes.filter(({ action }) => action === "update").map(({ device }) => device));
  const metadata = new Map(matches.map((match) => [match.record?.id, match.metadata]));
  return records
    .filter(({ state }) => state !== "removed")
    .map((record) =>
      edited.has(record.name) ? { ...record, ...changedMetadata(record, metadata.get(record.id) ?? {}) } : record,
    );
}

function failureNotes({ changes }: Updated): readonly SourceNote[] {
  return changes.flatMap(({ device, error }) =>
    error === undefined ? [] : [{ device, kind: "failed", message: error.message }],
  );
}
