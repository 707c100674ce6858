import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { EDIT_PLACE, type EditDocument } from "../../contract/documents.ts";
import { canonicalJson } from "../../graph/canonical-json.ts";
import type { GraphStore } from "../../graph/store.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import type { Edit } from "../../services/edits/edit.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { changeOptionsShape } from "../../contract/api/changes/requests.ts";
import { startChange } from "../../server/changes/start-change.ts";

const text = z.string().min(1);
const insert = z.discriminatedUnion("where", [
  z.strictObject({ where: z.enum(["first", "last"]) }),
  z.strictObject({ where: z.enum(["before", "after"]), anchor: z.string() }),
]);
const editSchema = z.discriminatedUnion("kind", [
  z
    .strictObject({
      kind: z.literal("set"),
      path: text,
      value: z.string().optional(),
      secretRef: text.optional(),
      insert: insert.optional(),
    })
    .refine(
      ({ value, secretRef }) => value === undefined || secretRef === undefined,
      "give a value or a secret reference, not both",
    ),
  z.strictObject({ kind: z.literal("delete"), path: text }),
  z.strictObject({
    kind: z.literal("load"),
    file: z.strictObject({ name: text, text: z.string() }),
    replace: z.array(text).max(200).optional(),
  }),
]);

export function addEditRoutes(app: FastifyInstance, context: RequestContext): void {
  legacyRoute(app, "POST /v1/edits", {
    role: "operator",
    summary: "Set, delete or load configuration without a service",
    body: z.strictObject({ devices: z.array(text).min(1), edit: editSchema, ...changeOptionsShape }),
    status: 202,
    handle: async ({ actor, body: { devices, edit, ...change } }): Promise<StartedSubmission> => {
      const ids = (await findDevices(context.store, devices)).map(({ id }) => id);
      return startChange(
        context,
        { kind: "edit", document: await storeEdit(context.store, ids, edit) },
        { change, actor },
      );
    },
  });
}

export async function storeEdit(store: GraphStore, devices: readonly string[], edit: Edit): Promise<string> {
  const box = await openSecretBox(store.paths.secretKeys);
  const { sealed, ciphertext } = box.seal({ ...EDIT_PLACE, type: "string", text: JSON.stringify(edit) });
  await store.sealedDocuments.put(sealed, ciphertext);
  return store.documents.put(canonicalJson({ format: "tenure-edit/1", devices, edit: sealed } satisfies EditDocument));
}
