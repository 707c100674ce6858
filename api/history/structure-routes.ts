import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { ConfigurationNode } from "../../contract/api/history/views.ts";
import type { Page } from "../../contract/api/common.ts";
import type { ServiceNode } from "../../contract/api/services/views.ts";
import { notFound } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { blameLines, desiredOf } from "./desired-routes.ts";
import { legacyRoute } from "../http/route.ts";
import { deviceNames } from "../../server/devices/device-views.ts";
import { configurationLevel } from "../../server/history/configuration-level.ts";
import { pageOf } from "../../server/page.ts";
import { pageQuery } from "../../contract/api/common.ts";
import { serviceNodes } from "../../server/services/service-nodes.ts";

export function addStructureRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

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

  legacyRoute(app, "GET /v1/services/:service/graph", {
    role: "viewer",
    summary: "List the nodes that a service owns or depends on, and the services that share them",
    query: pageQuery,
    handle: async ({ params, query }): Promise<Page<ServiceNode>> => {
      const services = await store.services();
      const service = services.find(({ name }) => name === params.service);
      if (service === undefined) throw notFound("unknown-service", `unknown service ${params.service}`);
      const targets = new Set(service.targets);
      const neighbours = services.filter((each) => each.targets.some((device) => targets.has(device)));
      const links = await Promise.all(neighbours.map(({ name }) => store.linksOf(name)));
      return pageOf(serviceNodes(service.name, links.flat(), await deviceNames(store)), query);
    },
  });
}
