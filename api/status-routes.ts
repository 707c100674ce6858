import type { FastifyInstance } from "fastify";
import type { CheckView, HealthView, LockLine, PlanSummary, StatusView } from "../contract/api.ts";
import type { LockEntry } from "../graph/lock-table.ts";
import type { ApiContext } from "./context.ts";
import { route } from "./http/route.ts";
import { deviceViews, isOpen } from "./views.ts";
import { PlanState } from "../contract/plan-state.ts";
import type { PlanView } from "../graph/reads.ts";
import { planLine } from "./plan-detail.ts";
import { progressOf, progressText } from "./plan-progress.ts";
import { listDevices, selectorQuery } from "./find-device.ts";

export function addStatusRoutes(app: FastifyInstance, context: ApiContext): void {
  const { store } = context;

  route(app, "GET /v1/health", {
    role: "viewer",
    summary: "Get the server version and current revision",
    handle: async (): Promise<HealthView> => health(context),
  });

  route(app, "GET /v1/status", {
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

  route(app, "GET /v1/check", {
    role: ["operator", "admin"],
    summary: "Check the consistency of stored data",
    handle: async (): Promise<CheckView> => ({ findings: await store.check() }),
  });
}

async function openPlan(context: ApiContext, view: PlanView): Promise<PlanSummary> {
  const line = await planLine(context, view);
  return view.state === PlanState.applying
    ? { ...line, waitsFor: progressText(await progressOf(context, view)) }
    : line;
}

const NEEDS_ATTENTION: ReadonlySet<string> = new Set(["Quarantined", "NotSaved"]);

async function attention({ store }: ApiContext): Promise<NonNullable<StatusView["attention"]>> {
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  return (await store.conditions()).flatMap(({ subject, type, status, message }) => {
    const device = subject.kind === "device" ? names.get(subject.id) : undefined;
    return device !== undefined && status === "true" && NEEDS_ATTENTION.has(type) ? [{ device, type, message }] : [];
  });
}

async function health({ store, temporal, version }: ApiContext): Promise<HealthView> {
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
