import type { FastifyInstance } from "fastify";
import type { GraphStore } from "../../graph/store.ts";

/** An ordinary restart is over by then, and goes unnoticed. */
const GRAPH_PATIENCE_MS = 5_000;

const NEEDS_GRAPH = /^\/v1\/(?!openapi\.json)|^\/internal\/v1\/(?:devices|subscriptions)\b/u;

/** While the graph is unavailable, a request that may need it gets 503 before it has any effect. */
export function gateOnGraph(app: FastifyInstance, { graph }: GraphStore): void {
  app.addHook("preHandler", async ({ routeOptions: { url = "", config } }) => {
    if (!graph.isAvailable() && config.declaration?.role !== "public" && NEEDS_GRAPH.test(url))
      await graph.requireWithin(GRAPH_PATIENCE_MS);
  });
}
