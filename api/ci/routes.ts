import type { FastifyInstance, FastifyRequest } from "fastify";
import type { CiJobView } from "../../contract/api/ci/views.ts";
import { CiService } from "../../server/ci/ci-service.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { route } from "../http/route.ts";

export function addCiRoutes(app: FastifyInstance, context: RequestContext): void {
  const service = new CiService(context);
  app.addHook("onReady", () => service.start());
  app.addHook("onClose", () => service.close());

  route(app, "GET /v1/origins", () => context.store.origins.table);
  route(app, "POST /v1/ci/plan", async ({ body, actor, request }) => audited(request, await service.plan(body, actor)));
  route(app, "POST /v1/ci/apply", async ({ body, actor, request }) =>
    audited(request, await service.apply(body, actor)),
  );
  route(app, "POST /v1/ci/merges", ({ body }) => service.merges(body));
  route(app, "POST /v1/ci/check", ({ body }) => service.check(body));
  route(app, "GET /v1/ci/jobs/:job", ({ params, query }) => service.job(params.job, query.wait));
}

function audited(request: FastifyRequest, view: CiJobView): CiJobView {
  const { job, directory, commit, error } = view;
  const detail = `directory ${directory}${error === undefined ? "" : `: ${error.message}`}`;
  request.audit = { subject: job, commit, detail, ...(error && { result: "refused" }) };
  return view;
}
