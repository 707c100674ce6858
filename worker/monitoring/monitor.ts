import Fastify from "fastify";
import type { Logger } from "pino";
import { Gauge, collectDefaultMetrics } from "prom-client";
import { addMonitoringRoutes } from "../../api/system/monitoring-routes.ts";
import { portVariable, variable } from "../../runtime/environment.ts";
import { THIS_BUILD } from "../../runtime/build-id.ts";
import { type Monitor, emptyMonitor } from "../../server/base/background/monitor.ts";
import type { Closer } from "../roles/role-context.ts";

export function createMonitor(role: string): Monitor {
  const monitor = emptyMonitor();
  const { metrics } = monitor;
  collectDefaultMetrics({ register: metrics, eventLoopMonitoringPrecision: 100 });
  new Gauge({
    name: "tenure_build_info",
    help: "Version and role of this process.",
    labelNames: ["version", "role"],
    registers: [metrics],
  }).set({ version: THIS_BUILD.version, role }, 1);
  return monitor;
}

/** Serves the monitoring routes, and nothing else, without a token if TENURE_MONITOR_PORT is set. */
export async function serveMonitor(monitor: Monitor, logger: Logger): Promise<Closer> {
  const port = portVariable("TENURE_MONITOR_PORT");
  if (port === undefined) return () => Promise.resolve();
  const app = Fastify({ forceCloseConnections: true });
  addMonitoringRoutes(app, monitor, logger);
  const address = await app.listen({ host: variable("TENURE_MONITOR_HOST") ?? "127.0.0.1", port });
  logger.info({ address }, "monitoring endpoints are listening");
  return () => app.close();
}
