/** Applies the matches of a sync through the inventory's own rules. */
import { type Entry, applyInBatches, failedRow } from "../../../contract/inventory-batches.ts";
import type { InventoryRow } from "../../../contract/api/devices/views.ts";
import { INVENTORY_BATCH } from "../../../contract/api/protocol.ts";
import type { DeviceChange } from "../../../contract/api/sources/views.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { AddDevicesResult } from "../../../contract/workflows/inventory.ts";
import { type MetadataChange, changedMetadata } from "../../../model/device-metadata.ts";
import { differs } from "../../inventory/devices/inventory/device-changes.ts";
import { loadInventory } from "../../operations/devices/load-inventory.ts";
import { inGroups } from "../../base/in-groups.ts";
import { askUntil } from "../../base/long-poll.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import type { Match } from "./match-devices.ts";
import { changeText, objectChanges } from "../../intent/sources/object-changes.ts";
import type { Binding } from "../../intent/sources/source-files.ts";

export interface Updated {
  readonly changes: readonly DeviceChange[];
  readonly bindings: readonly Binding[];
}

interface Load extends Entry {
  readonly match: Match;
  readonly metadata: MetadataChange;
}

/** Half of what a journal record holds. */
const MAX_METADATA_BYTES = 512 * 1024;
const CONTACT_PATIENCE_SECONDS = 1800;

/** Labels and variables are stored apart from a new address, so that they do not depend on the contact. */
export async function updateInventory(
  context: RequestContext,
  matches: readonly Match[],
  { actor, preview }: { readonly actor: string; readonly preview: boolean },
): Promise<Updated> {
  const differing = await inGroups(matches, (match) => {
    const { record, metadata } = match;
    if (record === undefined || !differs(changedMetadata(record, {}), changedMetadata(record, metadata))) return [];
    return [loadOf(match, { name: record.name }, metadata)];
  });
  const edits = differing.flat();
  const contacts = matches.flatMap((match) => {
    const { source, record, contact, metadata } = match;
    if (contact === undefined) return [];
    return [loadOf(match, { ...contact, name: record?.name ?? source.name }, record === undefined ? metadata : {})];
  });
  for (let from = 0; from < edits.length; from += INVENTORY_BATCH)
    await load(context, edits.slice(from, from + INVENTORY_BATCH), actor, preview);
  await load(context, contacts, actor, true);
  if (!preview) await applyInBatches(contacts, INVENTORY_BATCH, (batch) => load(context, batch, actor, false));

  const ids = new Map((await context.store.devices()).map(({ name, id }) => [name, id]));
  const [edited, contacted] = [edits, contacts].map((loads) => new Map(loads.map((each) => [each.match, each.row])));
  const bindings = matches.map((match): Binding => {
    const { source, record } = match;
    const binding = edited?.get(match)?.error ? unfinished(match) : match.binding;
    const contact = contacted?.get(match);
    if (contact === undefined) return binding;
    if (contact.error === undefined)
      return {
        ...binding,
        device: record?.id ?? ids.get(source.name),
        address: source.address,
        rejectedLogin: undefined,
      };
    const isRejected = contact.error.code === FailureType.authenticationFailed || contact.error.code === "not-tried";
    return { ...binding, rejectedLogin: isRejected || undefined };
  });
  return { bindings, changes: [...edits.map(editChange), ...contacts.map(contactChange)] };
}

function loadOf(match: Match, device: Entry["device"], metadata: MetadataChange): Load {
  const isTooLarge = Buffer.byteLength(JSON.stringify(metadata)) > MAX_METADATA_BYTES;
  const row: InventoryRow = isTooLarge
    ? failedRow("too-large", "its labels and variables exceed 512 KiB")
    : { action: "unchanged", changes: [] };
  return { match, device, metadata, row };
}

/** The binding while the device may still have the names that are to be removed. */
export function unfinished({ binding, metadata }: Match): Binding {
  const { removeLabels = [], removeVariables = [] } = metadata;
  const { labels, variables } = binding.owned;
  return { ...binding, owned: { labels: [...labels, ...removeLabels], variables: [...variables, ...removeVariables] } };
}

async function load(context: RequestContext, loads: readonly Load[], actor: string, preview: boolean): Promise<void> {
  const batch = loads.filter(({ row }) => row.error === undefined);
  if (batch.length === 0) return;
  context.closing.throwIfAborted();
  const metadata = new Map(batch.map((each) => [each.device.name, each.metadata]));
  const request = { preview, devices: batch.map(({ device }) => device) };
  const { rows, run } = await loadInventory(context, request, actor, (name) => metadata.get(name));
  const failureOf = run === undefined ? undefined : await contactFailures(context, run);
  for (const [at, each] of batch.entries()) {
    const row = rows[at] ?? each.row;
    each.row = (row.contact === undefined ? undefined : failureOf?.(row.contact)) ?? row;
  }
}

async function contactFailures(
  { temporal, closing }: RequestContext,
  run: string,
): Promise<(device: string) => InventoryRow | undefined> {
  const state = await askUntil(() => temporal.state(run), {
    done: (now) => now?.kind !== "running",
    waitSeconds: CONTACT_PATIENCE_SECONDS,
    signal: closing,
  });
  closing.throwIfAborted();
  if (state?.kind === "failed") return () => failedRow(state.failure.code, state.failure.message);
  if (state?.kind !== "completed") return () => failedRow("unanswered", `the contact has not ended; see run ${run}`);
  return (id) => {
    const failure = (state.result as AddDevicesResult).failures.find(({ device }) => device === id);
    return failure && failedRow(failure.code, failure.message);
  };
}

function editChange({ device: { name }, row, match: { source, record, metadata } }: Load): DeviceChange {
  if (row.error !== undefined) return { device: name, action: "failed", changes: [], error: row.error };
  const changes = objectChanges(source.id, record ?? {}, changedMetadata(record ?? {}, metadata)).map(changeText);
  return { device: name, action: "update", changes };
}

function contactChange({ device: { name, address = "" }, row, match: { record } }: Load): DeviceChange {
  const changes = [`address ${record === undefined ? "" : `${record.host} -> `}${address}`];
  if (row.error !== undefined) return { device: name, action: "failed", changes, error: row.error };
  return { device: name, action: record === undefined ? "add" : "update", changes };
}
