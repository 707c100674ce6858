import type { FastifyInstance } from "fastify";
import type { HealthView, LockLine, StatusView } from "../../contract/api/system/views.ts";
import type { PlanSummary } from "../../contract/api/plans/views.ts";
import type { LockEntry } from "../../graph/locks/lock-table.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { legacyRoute } from "../http/route.ts";
import { deviceViews } from "../../server/devices/device-views.ts";
import { isOpen } from "../../server/plans/plan-views.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanView } from "../../graph/reads.ts";
import { planLine } from "../../server/plans/plan-detail.ts";
import { progressOf, progressText } from "../../server/plans/plan-progress.ts";
import { listDevices } from "../../server/devices/find-device.ts";
import { selectorQuery } from "../../contract/api/devices/requests.ts";

export function addStatusRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "GET /v1/health", {
    role: "viewer",
    summary: "Get the server version and current revision",
    handle: async (): Promise<HealthView> => health(context),
  });

  legacyRoute(app, "GET /v1/status", {
    role: "viewer",
    summary: "Get open plans, locks and device sync status",
    query: selectorQuery,
    handle: async ({ query }): Promise<StatusView> => {
      const { holders, waiters } = store.locks.list();
      const services = await store.services();
      return {
        health: await health(context),
        devices: await deviceViews(store, await listDevices(store, query)),
        openPlans: await Promise.all((await store.plans()).filter(isOpen).map((plan) => openPlan(context, plan))),
        inconsistentServices: services.filter(({ status }) => status.kind === "inconsistent").map(({ name }) => name),
        pausedServices: services.filter(({ paused }) => paused).map(({ name }) => name),
        attention: await attention(context),
        holders: holders.map(lockLine),
        waiters: waiters.map(lockLine),
      };
    },
  });
}

async function openPlan(context: RequestContext, view: PlanView): Promise<PlanSummary> {
  const line = await planLine(context, view);
  return view.state === PlanState.applying
    ? { ...line, waitsFor: progressText(await progressOf(context, view)) }
    : line;
}

const NEEDS_ATTENTION: ReadonlySet<string> = new Set(["Quarantined", "NotSaved"]);

async function attention({ store }: RequestContext): Promise<NonNullable<StatusView["attention"]>> {
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  return (await store.conditions()).flatMap(({ subject, type, status, message }) => {
    const device = subject.kind === "device" ? names.get(subject.id) : undefined;
    return device !== undefined && status === "true" && NEEDS_ATTENTION.has(type) ? [{ device, type, message }] : [];
  });
}

async function health({ store, temporal, version }: RequestContext): Promise<HealthView> {
  return {
    version,
    pid: process.pid,
    dataFolder: store.paths.folder,
    revision: await store.currentRevision(),
    temporal: { address: temporal.address, namespace: temporal.namespace, ui: temporal.ui },
  };
}

function lockLine({ request, since, token }: LockEntry): LockLine {
  return { request, since, token };
}
