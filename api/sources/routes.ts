import { Readable } from "node:stream";
import type { FastifyInstance, FastifyRequest, RouteShorthandOptions } from "fastify";
import type { Logger } from "pino";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import { requireRole } from "../../server/base/identity/caller.ts";
import { LocalRuns } from "../../server/intent/local-runs.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { RequestError, notFound } from "../../server/base/request-error.ts";
import { readSnapshot } from "../../server/intent/sources/source-files.ts";
import { type SourceService, findSource, noWebhook } from "../../server/integrations/sources/source-service.ts";
import { route } from "../http/route.ts";
import { callerOf } from "../identity/caller.ts";
import type { RequestOutcomes } from "../../server/operations/system/request-outcomes.ts";

export interface SourceOptions {
  readonly logger: Logger;
  readonly sources?: SourceService;
}

const MAX_WEBHOOK_BYTES = 4 * 1024 * 1024;

export function addSourceRoutes(
  app: FastifyInstance,
  { store, closing }: RequestContext,
  outcomes: RequestOutcomes,
  { sources, logger }: SourceOptions,
): void {
  const runs = new LocalRuns<SyncReport>("sync", closing, logger);
  outcomes.follow("sync", (id) => runs.view(id, 0));
  route(app, "GET /v1/sources", () => Promise.all((sources?.all ?? []).map((source) => source.view())));
  route(app, "GET /v1/sources/:source", ({ params }) => findSource(sources, params.source).detail());
  route(app, "GET /v1/sources/:source/snapshot", async ({ params }) => {
    const { name } = findSource(sources, params.source).settings;
    const snapshot = await readSnapshot(store, name);
    if (snapshot !== undefined) return snapshot;
    throw notFound("no-snapshot", `source ${name} has not been read yet`, `tenure source sync ${name}`);
  });
  route(app, "POST /v1/sources/:source/sync", ({ params, body, actor, request }) => {
    const caller = callerOf(request);
    if (body.confirm !== undefined) requireRole(caller, ["admin"], "confirming a sync");
    request.audit = { detail: body.preview ? "preview" : body.confirm && `confirm: ${body.confirm}` };
    const sync = { ...body, actor, isAttended: caller.roles.includes("admin") };
    return runs.track(findSource(sources, params.source).sync(sync, "request"));
  });
  route(app, "GET /v1/runs/sync/:id", ({ params, query }) => runs.view(params.id, query.wait));

  const bodies = new WeakMap<FastifyRequest, Buffer>();
  route(
    app,
    "POST /v1/sources/:source/webhook",
    async ({ params, request }) => {
      if (sources === undefined) throw noWebhook();
      await sources.webhook(
        params.source,
        bodies.get(request) ?? Buffer.alloc(0),
        String(request.headers["x-hook-signature"]),
      );
      return { accepted: true };
    },
    keepingRawBody(bodies),
  );
}

/** The signature covers the bytes as they were sent, of any media type. The parser gets an empty object instead. */
function keepingRawBody(bodies: WeakMap<FastifyRequest, Buffer>): RouteShorthandOptions {
  return {
    async preParsing(request, _reply, payload) {
      const chunks: Buffer[] = [];
      let size = 0;
      for await (const chunk of payload as AsyncIterable<Buffer>) {
        size += chunk.byteLength;
        if (size > MAX_WEBHOOK_BYTES)
          throw new RequestError(413, { code: "bad-request", message: "the body is too large" });
        chunks.push(chunk);
      }
      bodies.set(request, Buffer.concat(chunks));
      Object.assign(request.raw.headers, { "content-type": "application/json", "content-length": "2" });
      return Readable.from([Buffer.from("{}")]);
    },
  };
}
