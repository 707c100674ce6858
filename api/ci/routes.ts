import type { FastifyInstance, FastifyRequest } from "fastify";
import type { CiJobView } from "../../contract/api/ci/views.ts";
import type { CiService } from "../../server/integrations/ci/ci-service.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { route } from "../http/route.ts";
import { OriginService } from "../../server/integrations/origins/origin-service.ts";

export function addCiRoutes(app: FastifyInstance, context: RequestContext, service: CiService): OriginService {
  const origins = new OriginService(context, () => service.jobs());
  app.addHook("onReady", async () => {
    await service.start();
    origins.start();
  });
  app.addHook("onClose", async () => {
    await origins.close();
    await service.close();
  });

  route(app, "GET /v1/origins", () =>
    context.store.origins.table.map(({ origin, commit, revision }) => ({ origin, commit, revision })),
  );
  route(app, "POST /v1/ci/plan", async ({ body, actor, request }) => audited(request, await service.plan(body, actor)));
  route(app, "POST /v1/ci/apply", async ({ body, actor, request }) => {
    const job = audited(request, await service.apply(body, actor));
    await origins.jobStarted(job.repository);
    return job;
  });
  route(app, "POST /v1/ci/merges", ({ body }) => service.merges(body));
  route(app, "POST /v1/ci/check", ({ body }) => service.check(body));
  route(app, "GET /v1/ci/jobs/:job", ({ params, query }) => service.job(params.job, query.wait));
  return origins;
}

function audited(request: FastifyRequest, view: CiJobView): CiJobView {
  const { job, directory, commit, error } = view;
  const detail = `directory ${directory}${error === undefined ? "" : `: ${error.message}`}`;
  request.audit = { subject: job, commit, detail, ...(error && { result: "refused" }) };
  return view;
}
