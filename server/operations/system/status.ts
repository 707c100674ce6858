import type { HealthView, LockLine, StatusView } from "../../../contract/api/system/views.ts";
import { PlanState, OPEN_PLAN_STATES } from "../../../contract/plan-state.ts";
import { holderName } from "../../../graph/backend/directory-backend.ts";
import type { PlanView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { NEEDS_ATTENTION, deviceViews } from "../../inventory/devices/device-views.ts";
import { listDevices } from "../../inventory/devices/find-device.ts";
import { waitingDevices } from "../../../services/resources/conditions.ts";
import { planLine } from "../../delivery/plans/plan-detail.ts";
import { progressOf, progressText } from "../../delivery/plans/plan-progress.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { outdatedServices } from "../../intent/services/lifecycle/outdated-services.ts";
import { overrideViews } from "../../intent/services/overrides/override-views.ts";
import type { OriginStatus } from "../../../contract/api/system/origins.ts";
import { inGroups } from "../../base/in-groups.ts";
import { failedPlansUrl } from "../../delivery/plans/temporal-links.ts";
import { unrevertedViews } from "../../delivery/procedures/alerts/unreverted-views.ts";
import { unrecordedPlans } from "../../delivery/plans/unrecorded-plans.ts";
import { type ChangeReader, changeReader } from "../../delivery/plans/lifecycle/change-views.ts";
import { statusSections } from "../../delivery/plans/lifecycle/status-sections.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { ZONE_RULES } from "../../base/zone-rules.ts";
import { nearFreezes } from "../../delivery/calendars/freeze-views.ts";

const SHOWN_OVERRIDES = 20;

export async function serverHealth(context: RequestContext): Promise<HealthView> {
  const { store, temporal, version } = context;
  return {
    version,
    pid: process.pid,
    dataFolder: store.paths.folder,
    revision: await store.currentRevision(),
    timeZone: context.timeZone,
    zoneRules: ZONE_RULES,
    ...(store.claim.epoch > 0 && { leader: { holder: holderName(), epoch: store.claim.epoch } }),
    temporal: {
      address: temporal.address,
      namespace: temporal.namespace,
      ui: temporal.ui,
      failedPlansUrl: failedPlansUrl(context),
    },
  };
}

export async function serverStatus(
  context: RequestContext,
  selector: string | undefined,
  origins: readonly OriginStatus[],
): Promise<StatusView> {
  const { store } = context;
  const { holders, waiters } = store.locks.list();
  const services = await store.services();
  const planning = await unrecordedPlans(context);
  const open = await store.plans(OPEN_PLAN_STATES);
  const lockLine = ({ request, since, token }: LockLine): LockLine => ({ request, since, token });
  const devices = await listDevices(store, { selector });
  const read = changeReader(context);
  const openPlans = await Promise.all(open.map((plan) => openPlan(context, plan, read)));
  const { pending, failed, spoiled, ...changes } = await statusSections(context, read);
  const lines = (views: readonly PlanView[]): Promise<readonly PlanSummary[]> =>
    inGroups(views, (view) => planLine(context, view, read));
  const listed = new Set(devices.map(({ name }) => name));
  const owed = changes.owed.filter(({ device }) => listed.has(device));
  const unreverted = (await unrevertedViews(context)).filter(({ device }) => listed.has(device));
  return {
    health: await serverHealth(context),
    devices: await deviceViews(store, devices),
    openPlans,
    ...(planning.length > 0 && { planning }),
    ...(spoiled.length > 0 && { spoiled }),
    ...(owed.length > 0 && { owed }),
    ...(unreverted.length > 0 && { unreverted }),
    ...(pending.length > 0 && { pendingPlans: await lines(pending) }),
    failedPlans: await lines(failed),
    origins,
    ...(await nearFreezes(store, devices)),
    inconsistentServices: services.filter(({ status }) => status.kind === "inconsistent").map(({ name }) => name),
    ...(await overrideViews(store, services, new Map(devices.map(({ id, name }) => [id, name])), SHOWN_OVERRIDES)),
    outdatedServices: [...(await outdatedServices(context, services))].map(([name, outdated]) => ({ name, outdated })),
    pausedServices: services.filter(({ paused }) => paused).map(({ name }) => name),
    waitingServices: services.filter((each) => waitingDevices(each).length > 0).map(({ name }) => name),
    attention: (await trueDeviceConditions(store)).filter(({ type }) => NEEDS_ATTENTION.includes(type)),
    holders: holders.map(lockLine),
    waiters: waiters.map(lockLine),
  };
}

async function openPlan(context: RequestContext, view: PlanView, read: ChangeReader): Promise<PlanSummary> {
  const line = await planLine(context, view, read);
  return view.state === PlanState.applying && line.waitsFor === undefined
    ? { ...line, waitsFor: progressText(await progressOf(context, view)) }
    : line;
}

export async function trueDeviceConditions(store: GraphStore): Promise<NonNullable<StatusView["attention"]>> {
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  return (await store.conditions()).flatMap(({ subject, type, status, message }) => {
    const device = subject.kind === "device" ? names.get(subject.id) : undefined;
    return device !== undefined && status === "true" ? [{ device, type, message }] : [];
  });
}
