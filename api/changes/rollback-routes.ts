import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { StartedSubmission } from "../../contract/api/common.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { legacyRoute } from "../http/route.ts";
import { revisionOf } from "../../server/history/revision-query.ts";
import { changeOptionsShape } from "../../contract/api/changes/requests.ts";
import { startChange } from "../../server/changes/start-change.ts";

const rollbackSchema = z.strictObject({
  to: z.number().int().min(1, "a revision number of 1 or higher"),
  devices: z.array(z.string().min(1)).min(1).optional(),
  ...changeOptionsShape,
});

/** Back to a revision: a change like a put. What cannot be told any more, or is no revision, is refused at once. */
export function addRollbackRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "POST /v1/rollbacks", {
    role: "operator",
    summary: "Plan a rollback to a revision",
    body: rollbackSchema,
    status: 202,
    handle: async ({ actor, body: { to, devices: names, ...change } }): Promise<StartedSubmission> => {
      const revision = await revisionOf(store, { revision: to });
      // Asked of the store too: only it knows what was pruned.
      await store.services({ revision });
      const devices = names === undefined ? "all" : (await findDevices(store, names)).map((device) => device.id);
      return startChange(context, { kind: "rollback", to: revision, devices }, { change, actor });
    },
  });
}
