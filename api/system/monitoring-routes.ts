/** Liveness, readiness and Prometheus metrics, for the API and for a worker's own listener. */
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { type Monitor, checkReadiness } from "../../server/base/background/monitor.ts";
import { route } from "../http/route.ts";

export function addMonitoringRoutes(app: FastifyInstance, monitor: Monitor, logger: Logger): void {
  route(app, "GET /healthz", () => ({ status: "ok" }) as const);
  route(app, "GET /readyz", async ({ reply }) => {
    const readiness = await checkReadiness(monitor, logger);
    if (readiness.status !== "ok") reply.code(503);
    return readiness;
  });
  route(app, "GET /metrics", () => monitor.metrics.metrics());
}
