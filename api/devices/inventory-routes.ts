import type { FastifyInstance } from "fastify";
import { z } from "zod";
import { INVENTORY_BATCH, type InventoryAnswer, type InventoryRow } from "../../contract/api/devices/inventory.ts";
import { workflowId } from "../../contract/workflows.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import { RequestError } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { sharedInputs } from "../../server/devices/contact/contact-request.ts";
import { updateMetadata } from "./metadata-routes.ts";
import { storeModuleFolder, uploadOptions } from "./module-upload.ts";
import { settingsSchema } from "../../server/devices/contact/settings-schema.ts";
import { legacyRoute } from "../http/route.ts";
import { newRunId } from "../../server/new-id.ts";
import { type PlannedRow, type RowContext, planRow } from "../../server/devices/inventory/plan-row.ts";

const requestSchema = z
  .strictObject({
    devices: z.array(z.unknown()).max(20_000).describe("As for POST /v1/devices. An invalid one fails alone."),
    preview: z.boolean().optional(),
    replace: z.enum(["groups", "all"]).optional(),
    modules: settingsSchema.shape.modules,
    moduleFolder: z.hash("sha256").optional(),
  })
  .refine(
    ({ preview, devices }) => preview === true || devices.length <= INVENTORY_BATCH,
    `at most ${String(INVENTORY_BATCH)} devices, except in a preview`,
  );

export function addInventoryRoutes(app: FastifyInstance, context: RequestContext): void {
  legacyRoute(app, "POST /v1/inventory", {
    role: "admin",
    summary: "Add and update devices by name",
    body: requestSchema,
    options: uploadOptions(),
    handle: async ({ body, actor }): Promise<InventoryAnswer> => {
      const moduleFolder =
        body.modules === undefined ? body.moduleFolder : await storeModuleFolder(context.store.documents, body.modules);
      const rowContext: RowContext = {
        ...context,
        shared: await sharedInputs(context),
        moduleFolder,
        replace: body.replace,
        taken: new Map(),
      };
      const rows: InventoryRow[] = [];
      const planned: PlannedRow[] = [];
      for (const device of body.devices) {
        const result = await planRow(rowContext, device).catch(failedRow);
        rows.push(result.row);
        if ("metadata" in result) planned.push(result);
      }
      return { rows, moduleFolder, run: body.preview === true ? undefined : await applyRows(context, planned, actor) };
    },
  });
}

function failedRow(error: unknown): Pick<PlannedRow, "row"> {
  if (!(error instanceof RequestError)) throw error;
  return { row: { action: "failed", changes: [], error: { code: error.body.code, message: error.message } } };
}

/** A device that has to be contacted gets its labels and variables only if it answers. */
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
