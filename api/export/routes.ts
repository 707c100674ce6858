import type { FastifyInstance } from "fastify";
import { limitedReader, recordAcceptedGuess } from "../../server/integrations/agents/guessed-secrets.ts";
import { expectedText, exportedDevices } from "../../server/operations/export/exported-texts.ts";
import { findRecorded } from "../../server/inventory/running/versions.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";
import { route } from "../http/route.ts";
import { auditBeforeReply } from "../identity/audit-requests.ts";

export function addExportRoutes(app: FastifyInstance, context: ServerContext): void {
  const { store } = context;
  route(app, "GET /v1/running/devices", () => exportedDevices(context));
  route(app, "GET /v1/plans/:plan/expected/:device", ({ params }) => expectedText(context, params.plan, params.device));
  route(app, "POST /v1/devices/:device/accept-guessed-secrets", async ({ params, request, actor }) => {
    const { id, name } = await findRecorded(store, params.device);
    await auditBeforeReply(request, store.audit, { subject: name });
    // A viewer gets here if the guess is accepted already, or the device was never read.
    if (limitedReader(request.caller) === undefined) await recordAcceptedGuess(store, id, actor);
    return { actor };
  });
}
