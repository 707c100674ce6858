import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { HostView } from "../../contract/api/hosts/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { hostName } from "../../goal/site/input-forms.ts";
import { parseHostGoal } from "../../goal/site/parse-host-goal.ts";
import { exportedGoal, exportedGoals } from "../../server/hosts/exported-goals.ts";
import { RequestError, notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { legacyRoute } from "../http/route.ts";
import { readInput } from "../../server/read-input.ts";
import { startPlan } from "../../server/plans/start-plan.ts";

const putSchema = z.strictObject({ goal: z.string() });
/** Hosts have goal files and no items: one is put, approved as a plan, and then there to be fetched. */
export function addHostRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/hosts", {
    role: "viewer",
    summary: "List hosts with an exported goal file",
    handle: async (): Promise<readonly HostView[]> => exportedGoals(store),
  });

  legacyRoute(app, "POST /v1/hosts/:host/goals", {
    role: "operator",
    summary: "Plan a new goal file for a host",
    body: putSchema,
    status: 202,
    handle: async ({ params, actor, body: { goal } }): Promise<StartedSubmission> => {
      const host = readInput(hostName, params.host, "path");
      const parsed = parseHostGoal(goal);
      if (parsed.kind === "error") {
        const message = `cannot compile a goal file for host ${host}; nothing was written`;
        throw new RequestError(400, { code: "Refused", message, diagnostics: parsed.diagnostics });
      }
      const digest = await store.documents.put(goal);
      return startPlan(context, {
        actor,
        source: { kind: "host", host, goal: digest, devices: [] },
        options: { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse" },
      });
    },
  });

  /** The exported goal file, to the last byte. */
  legacyRoute(app, "GET /v1/hosts/:host/goal", {
    role: "viewer",
    summary: "Get the exported goal file of a host",
    handle: async ({ params, reply }) => {
      const host = params.host;
      const exported = await exportedGoal(store, host);
      if (exported === undefined)
        throw notFound("unknown-host", `no goal file of host ${host} was exported`, "tenure site list shows the hosts");
      return reply.type("application/json; charset=utf-8").send(await store.documents.getText(exported.digest));
    },
  });
}
