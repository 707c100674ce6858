/** The routes for monitoring systems and for workers that join the server. */
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { Registry } from "prom-client";
import type { RequestContext } from "../../server/request-context.ts";
import { type Monitor, addMonitoringRoutes } from "./monitoring-routes.ts";
import { addRequestMetrics, addStoreMetrics } from "./server-metrics.ts";

export interface DeploymentOptions {
  readonly scope?: string;
  readonly logger: Logger;
  readonly monitor?: Monitor;
}

export function addDeploymentRoutes(app: FastifyInstance, context: RequestContext, options: DeploymentOptions): void {
  const { store } = context;
  const { logger } = options;
  const monitor: Monitor = options.monitor ?? { metrics: new Registry(), checks: new Map() };
  addStoreMetrics(monitor.metrics, store);
  addRequestMetrics(monitor.metrics, app);
  addMonitoringRoutes(app, monitor, logger);
}
