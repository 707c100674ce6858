import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { ConfigurationNode } from "../../contract/api/history/views.ts";
import type { Page } from "../../contract/api/common.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { blameLines, desiredOf } from "./desired-routes.ts";
import { legacyRoute } from "../http/route.ts";
import { configurationLevel } from "../../server/history/configuration-level.ts";
import { pageOf } from "../../server/page.ts";
import { pageQuery } from "../../contract/api/common.ts";

export function addStructureRoutes(app: FastifyInstance, context: RequestContext): void {
  legacyRoute(app, "GET /v1/devices/:device/tree", {
    role: "viewer",
    summary: "List the children of a node of the desired configuration, with their owners",
    query: pageQuery.extend({
      path: z.string().startsWith("/").default("/").describe("A path that this route returned"),
    }),
    handle: async ({ params, query }): Promise<Page<ConfigurationNode>> => {
      const lines = blameLines(await desiredOf(context, params.device, {}), query.path);
      return pageOf(configurationLevel(lines, query.path), query);
    },
  });
}
