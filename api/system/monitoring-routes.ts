/** Liveness, readiness and Prometheus metrics, for the API and for a worker's own listener. */
import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import type { Registry } from "prom-client";
import { errorMessage } from "../../runtime/error-message.ts";
import { legacyRoute } from "../http/route.ts";

export interface Monitor {
  readonly metrics: Registry;
  /** Readiness checks by name. A check passes unless it throws or rejects. */
  readonly checks: Map<string, () => unknown>;
}

export function addMonitoringRoutes(app: FastifyInstance, { metrics, checks }: Monitor, logger: Logger): void {
  legacyRoute(app, "GET /healthz", { role: "public", summary: "Check liveness", handle: () => ({ status: "ok" }) });

  legacyRoute(app, "GET /readyz", {
    role: "public",
    summary: "Check readiness",
    handle: async ({ reply }) => {
      const results = await Promise.all([...checks].map(([name, check]) => runCheck(name, check, logger)));
      const isReady = results.every(([, result]) => result === "ok");
      reply.code(isReady ? 200 : 503);
      return { status: isReady ? "ok" : "unavailable", checks: Object.fromEntries(results) };
    },
  });

  legacyRoute(app, "GET /metrics", {
    role: "viewer",
    summary: "Get Prometheus metrics",
    handle: async ({ reply }) => reply.type(metrics.contentType).send(await metrics.metrics()),
  });
}

/** The reason goes to the log only, because the route needs no token. */
async function runCheck(name: string, check: () => unknown, logger: Logger): Promise<[string, "ok" | "failed"]> {
  try {
    await check();
    return [name, "ok"];
  } catch (error) {
    logger.warn({ check: name, reason: errorMessage(error) }, "not ready");
    return [name, "failed"];
  }
}
