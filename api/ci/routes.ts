import type { FastifyInstance, FastifyRequest } from "fastify";
import type { CiJobView } from "../../contract/api/ci/views.ts";
import type { CiService } from "../../server/integrations/ci/ci-service.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { planOfSubmission } from "../../server/base/new-id.ts";
import type { RequestOutcomes } from "../../server/operations/system/request-outcomes.ts";
import { route } from "../http/route.ts";
import { OriginService } from "../../server/integrations/origins/origin-service.ts";

const RUN_KIND = "ci";
const runOf = (job: string): string => `${RUN_KIND}/${job}`;

export function addCiRoutes(
  app: FastifyInstance,
  context: RequestContext,
  service: CiService,
  outcomes: RequestOutcomes,
): OriginService {
  outcomes.follow(RUN_KIND, async (job) => {
    const { state, error } = await service.job(job, 0);
    const run = runOf(job);
    if (error !== undefined) return { kind: "failed", run, error };
    return state === "running" ? { kind: "running", run, retrying: [] } : { kind: "completed", run, result: {} };
  });

  async function audited(request: FastifyRequest, view: CiJobView): Promise<CiJobView> {
    const { job, kind, state, directory, commit, error } = view;
    const { submission = "" } = (await service.jobs()).find(({ id }) => id === job) ?? {};
    const run = runOf(job);
    // A repeated request gets the job that is under way, and must not replace the entry of the request that started it.
    const isStarted = state === "running" && !context.store.audit.unfinished().some((each) => each.run === run);
    request.audit = {
      subject: job,
      commit,
      // A preview opens no plan.
      change: kind === "apply" ? planOfSubmission(submission) : undefined,
      detail: `directory ${directory}${error === undefined ? "" : `: ${error.message}`}`,
      ...(isStarted && { result: "started", run }),
      ...(error && { result: "refused", code: error.code }),
    };
    return view;
  }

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
    const job = await audited(request, await service.apply(body, actor));
    await origins.jobStarted(job.repository);
    return job;
  });
  route(app, "POST /v1/ci/merges", ({ body }) => service.merges(body));
  route(app, "POST /v1/ci/check", ({ body }) => service.check(body));
  route(app, "GET /v1/ci/jobs/:job", async ({ params, query }) => {
    const view = await service.job(params.job, query.wait);
    // After a failure, the background task repeats this.
    if (view.state !== "running") await outcomes.record(runOf(view.job)).catch(() => undefined);
    return view;
  });
  return origins;
}
