import type { FastifyInstance } from "fastify";
import type { CheckView, HealthView, LockLine, PlanSummary, StatusView } from "../contract/api.ts";
import type { LockEntry } from "../graph/lock-table.ts";
import type { ApiContext } from "./context.ts";
import { deviceViews, isOpen } from "./views.ts";
import { PlanState } from "../contract/plan-state.ts";
import type { PlanView } from "../graph/reads.ts";
import { planLine } from "./plan-detail.ts";
import { progressOf, progressText } from "./plan-progress.ts";
import { listDevices } from "./find-device.ts";

export function addStatusRoutes(app: FastifyInstance, context: ApiContext): void {
  const { store } = context;

  app.get("/v1/health", async (): Promise<HealthView> => health(context));

  app.get("/v1/status", async (request): Promise<StatusView> => {
    const { holders, waiters } = store.locks.list();
    const services = await store.services();
    return {
      health: await health(context),
      devices: await deviceViews(store, await listDevices(store, request.query)),
      openPlans: await Promise.all((await store.plans()).filter(isOpen).map((plan) => openPlan(context, plan))),
      inconsistentServices: services.filter(({ status }) => status.kind === "inconsistent").map(({ name }) => name),
      pausedServices: services.filter(({ paused }) => paused).map(({ name }) => name),
      attention: await attention(context),
      holders: holders.map(lockLine),
      waiters: waiters.map(lockLine),
    };
  });

  app.get("/v1/check", async (): Promise<CheckView> => ({ findings: await store.check() }));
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
