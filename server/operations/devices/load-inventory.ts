import type { InventoryRequest } from "../../../contract/api/devices/requests.ts";
import type { InventoryReply, InventoryRow } from "../../../contract/api/devices/views.ts";
import { workflowId } from "../../../contract/workflows.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { newRunId } from "../../base/new-id.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError } from "../../base/request-error.ts";
import { sharedInputs } from "../../inventory/devices/contact/contact-request.ts";
import { storeModuleFolder } from "../../inventory/devices/contact/module-folder.ts";
import { updateMetadata } from "./update-device.ts";
import { type PlannedRow, type RowContext, planRow } from "../../inventory/devices/inventory/plan-row.ts";

/** Adds and updates devices by name. */
export async function loadInventory(
  context: RequestContext,
  request: InventoryRequest,
  actor: string,
  metadataOf?: RowContext["metadataOf"],
): Promise<InventoryReply> {
  const { modules, replace, preview = false } = request;
  const moduleFolder = modules ? await storeModuleFolder(context.store.documents, modules) : request.moduleFolder;
  const shared = await sharedInputs(context);
  const rowContext: RowContext = { ...context, shared, moduleFolder, replace, metadataOf, taken: new Map() };
  const rows: InventoryRow[] = [];
  const planned: PlannedRow[] = [];
  for (const device of request.devices) {
    const result = await planRow(rowContext, device).catch(failedRow);
    rows.push(result.row);
    if ("metadata" in result) planned.push(result);
  }
  return { rows, moduleFolder, run: preview ? undefined : await applyRows(context, planned, actor) };
}

function failedRow(error: unknown): Pick<PlannedRow, "row"> {
  if (!(error instanceof RequestError)) throw error;
  return { row: { action: "failed", changes: [], error: { code: error.body.code, message: error.message } } };
}

/** A device that has to be contacted gets its labels and variables only if it replies. */
async function applyRows(
  { store, temporal }: RequestContext,
  planned: readonly PlannedRow[],
  actor: string,
): Promise<string | undefined> {
  const started = planned.map(async ({ record, contact, metadata }) => {
    if (contact !== undefined)
      return [{ ...contact, metadataChange: await store.documents.put(canonicalJson(metadata)) }];
    if (record !== undefined) await updateMetadata(store, record, metadata, actor);
    return [];
  });
  const contacts = (await Promise.all(started)).flat();
  if (contacts.length === 0) return undefined;
  const submission = newRunId("contact");
  const run = workflowId.addDevices(submission);
  await temporal.start({ workflow: "addDevices", id: run, input: { submission, actor, contacts }, reuse: "once" });
  return run;
}
