import type { FastifyInstance } from "fastify";
import { queryPages } from "../../server/intent/queries/query-pages.ts";
import { search } from "../../server/intent/queries/search.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";
import { route } from "../http/route.ts";
import { timeDoubt } from "../../server/inventory/history/revision-query.ts";

export function addQueryRoutes(app: FastifyInstance, context: ServerContext): void {
  const pageOf = queryPages(context);
  route(app, "GET /v1/query", async ({ query }) => ({
    ...(await pageOf(query)),
    timeDoubt: await timeDoubt(context.store, query),
  }));
  route(app, "GET /v1/search", ({ query }) => search(context, query));
}
