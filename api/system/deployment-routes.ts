/** The routes for monitoring systems and for workers that join the server. */
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { Registry } from "prom-client";
import { WORKER_SETTINGS_PATH, type WorkerSettings } from "../../contract/api/system/workers.ts";
import { openSecretBox } from "../../runtime/secrets/secrets.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { legacyRoute } from "../http/route.ts";
import { type Monitor, addMonitoringRoutes } from "./monitoring-routes.ts";
import { addRequestMetrics, addStoreMetrics } from "./server-metrics.ts";

export interface DeploymentOptions extends Partial<Pick<WorkerSettings, "scope" | "providers">> {
  readonly logger: Logger;
  readonly monitor?: Monitor;
}

export function addDeploymentRoutes(app: FastifyInstance, context: RequestContext, options: DeploymentOptions): void {
  const { store, temporal, version } = context;
  const { logger, scope = "", providers } = options;
  const monitor: Monitor = options.monitor ?? { metrics: new Registry(), checks: new Map() };
  addStoreMetrics(monitor.metrics, store);
  addRequestMetrics(monitor.metrics, app);
  addMonitoringRoutes(app, monitor, logger);

  legacyRoute(app, `GET ${WORKER_SETTINGS_PATH}`, {
    role: "worker",
    summary: "Get the settings that workers share with the server",
    handle: async (): Promise<WorkerSettings> => {
      const { keyId } = await openSecretBox(store.paths.secretKeys);
      return { version, namespace: temporal.namespace, scope, providers, secretKey: keyId };
    },
  });
}
