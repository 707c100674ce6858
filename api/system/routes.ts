import type { FastifyInstance } from "fastify";
import type { Logger } from "pino";
import { Histogram, type Registry } from "prom-client";
import type { UpkeepView } from "../../contract/api/system/views.ts";
import { lossAlerts, pauseAlerts } from "../../server/delivery/losses/loss-alert.ts";
import { LossService } from "../../server/delivery/losses/loss-service.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { type Monitor, currentAlerts, emptyMonitor } from "../../server/base/background/monitor.ts";
import { addUnrevertedMetric } from "../../server/delivery/procedures/alerts/unreverted-views.ts";
import { serverHealth, serverStatus } from "../../server/operations/system/status.ts";
import { reloadPolicy } from "../../server/operations/system/reload-policy.ts";
import { addStoreMetrics } from "../../server/operations/system/store-metrics.ts";
import { lastBackup } from "../../server/operations/upkeep/last-backup.ts";
import { addUpkeepMetrics } from "../../server/operations/upkeep/upkeep-metrics.ts";
import { testWebhook, webhookNamed } from "../../server/integrations/webhooks/test-webhook.ts";
import type { WebhookQueue } from "../../server/integrations/webhooks/webhook-queue.ts";
import { route } from "../http/route.ts";
import { addMonitoringRoutes } from "./monitoring-routes.ts";
import { temporalAlerts } from "../../server/delivery/plans/temporal-outage.ts";
import type { OriginService } from "../../server/integrations/origins/origin-service.ts";
import { notInGit } from "../../server/integrations/origins/not-in-git.ts";
import { addOriginMetrics } from "../../server/integrations/origins/origin-metrics.ts";
import { cliInstaller } from "../../server/operations/system/cli-installer.ts";
import type { CacheKind } from "../../server/base/caches.ts";
import { unmatchedRuleAlerts } from "../../server/inventory/policies/unmatched-rules.ts";
import { recoveryKeyAlerts } from "../../server/operations/secrets/missing-keys.ts";
import { monitorClock } from "../../server/operations/system/clock-alert.ts";
import { missedWindowAlerts } from "../../server/delivery/calendars/missed-windows.ts";
import { zoneRulesAlerts } from "../../server/delivery/calendars/zone-alert.ts";

const INSTALLER: CacheKind<Buffer> = { name: "cli-installer", bytes: (script) => script.length };

export interface SystemOptions {
  readonly logger: Logger;
  readonly monitor?: Monitor;
  readonly losses?: LossService;
  readonly webhooks?: readonly WebhookQueue[];
  readonly upkeep?: () => readonly UpkeepView[];
}

export function addSystemRoutes(
  app: FastifyInstance,
  context: RequestContext,
  origins: OriginService,
  options: SystemOptions,
): void {
  const { logger, webhooks = [], upkeep = () => [], losses = new LossService(context, logger) } = options;
  const monitor = options.monitor ?? emptyMonitor();
  monitor.alerts.add(() => lossAlerts(context.store, context.timeZone));
  monitor.alerts.add(() => pauseAlerts(context.store));
  monitor.alerts.add(() => temporalAlerts(context));
  monitor.alerts.add(async () => unmatchedRuleAlerts(context.approvalPolicy, await context.store.devices()));
  monitor.alerts.add(() => missedWindowAlerts(context));
  monitor.alerts.add(() => zoneRulesAlerts(context));
  monitor.alerts.add(() => recoveryKeyAlerts(context.store, upkeep()));
  monitorClock(monitor, context.store.clock);
  addStoreMetrics(monitor.metrics, context);
  addUnrevertedMetric(monitor.metrics, context);
  addOriginMetrics(monitor.metrics, context.store, origins);
  addUpkeepMetrics(monitor.metrics, upkeep);
  addRequestMetrics(monitor.metrics, app);
  addMonitoringRoutes(app, monitor, logger);
  route(app, "GET /cli/install.mjs", async () => {
    const script = await context.caches.load(INSTALLER, context.version, () => cliInstaller(context.version));
    return script.toString();
  });
  route(app, "GET /v1/health", () => serverHealth(context));
  route(app, "GET /v1/status", async ({ query }) => ({
    alerts: await currentAlerts(monitor),
    ...(await serverStatus(
      context,
      query.selector,
      await (query.shares === "true" ? origins.statusesWithShares() : origins.statuses()),
    )),
    upkeep: upkeep(),
    lastBackup: await lastBackup(context.store),
  }));
  route(app, "GET /v1/not-in-git", async () => notInGit(context, await origins.statuses()));
  route(app, "POST /v1/store/accept-loss", ({ actor, body }) => losses.accept(actor, body.comment, body.keepTokens));
  route(app, "POST /v1/store/accept-clock", async () => ({ time: (await context.store.clock.accept()).toISOString() }));
  route(app, "POST /v1/store/resume", () => losses.resume());
  route(app, "POST /v1/policy/reload", ({ actor }) => reloadPolicy(context, actor));
  route(app, "GET /v1/webhooks", () => Promise.all(webhooks.map((queue) => queue.view())));
  route(app, "POST /v1/webhooks/:name/test", ({ params }) => testWebhook(webhooks, params.name, context.closing));
  route(app, "POST /v1/webhooks/:name/resume", async ({ params }) => {
    const queue = webhookNamed(webhooks, params.name);
    await queue.resume();
    return queue.view();
  });
}

function addRequestMetrics(metrics: Registry, app: FastifyInstance): void {
  const durations = new Histogram({
    name: "tenure_http_request_duration_seconds",
    help: "Duration of API requests, long polls included.",
    labelNames: ["method", "route", "status"],
    buckets: [0.005, 0.025, 0.1, 0.5, 2.5, 10, 60],
    registers: [metrics],
  });
  app.addHook("onResponse", ({ method, routeOptions }, reply, done) => {
    const route = routeOptions.url ?? "unknown";
    durations.observe({ method, route, status: reply.statusCode }, reply.elapsedTime / 1000);
    done();
  });
}
