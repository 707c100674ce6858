import type { FastifyInstance, FastifyRequest } from "fastify";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import type { Audience } from "../../server/inventory/running/shown-tree.ts";
import { creditedList } from "../../server/inventory/running/version-credit.ts";
import { diffVersions } from "../../server/inventory/running/version-diff.ts";
import { runningText } from "../../server/inventory/running/version-text.ts";
import { listVersions, versionFeed } from "../../server/inventory/running/versions.ts";
import { route } from "../http/route.ts";
import { callerOf } from "../identity/caller.ts";

export function addRunningRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;
  route(app, "GET /v1/devices/:device/running/versions", async ({ params, query }) =>
    creditedList(context, await listVersions(store, params.device, query)),
  );
  route(app, "GET /v1/devices/:device/running/config", ({ params, query, request }) =>
    runningText(context, params.device, query, audienceOf(request)),
  );
  route(app, "GET /v1/devices/:device/running/diff", ({ params, query, request }) =>
    diffVersions(context, params.device, query, audienceOf(request)),
  );
  route(app, "GET /v1/running/versions", ({ query }) => versionFeed(store, query));
}

function audienceOf(request: FastifyRequest): Audience {
  return callerOf(request).agent === undefined ? "person" : "agent";
}
