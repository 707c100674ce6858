import type { FastifyInstance } from "fastify";
import { exportedGoalText, exportedGoals } from "../../server/operations/hosts/exported-goals.ts";
import { submitHostGoal } from "../../server/operations/hosts/host-goals.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";

export function addHostRoutes(app: FastifyInstance, context: RequestContext): void {
  route(app, "GET /v1/hosts", () => exportedGoals(context.store));
  route(app, "POST /v1/hosts/:host/goals", ({ params, body, actor }) =>
    submitHostGoal(context, params.host, body, actor),
  );
  route(app, "GET /v1/hosts/:host/goal", ({ params }) => exportedGoalText(context.store, params.host));
}
