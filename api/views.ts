/** From the store's records to the shapes of `contract/api.ts`. */
import type { ConditionLine, PlanApproval, PlanOutcome, PlanSummary, ServiceView } from "../contract/api.ts";
import type { DeviceView, SyncState } from "../contract/api/devices.ts";
import { FINAL_PLAN_STATES, PlanState } from "../contract/plan-state.ts";
import type { DeviceRecord } from "../graph/journal/device-record.ts";
import type { ApprovalView, ConditionView, OutcomeView, PlanView } from "../graph/reads.ts";
import { givenApprovals } from "../graph/reads/plan-reads.ts";
import { describeProgress } from "../plan/approval/approvals.ts";
import type { GraphStore } from "../graph/store.ts";
import type { ServiceState, ServiceStatus } from "../services/desired-state.ts";
import { planWindow } from "../graph/plans/stored-plan.ts";
import { heldText } from "../plan/approval/approval-window.ts";
import { waitingConditions } from "../services/resources/conditions.ts";
import { planSubject } from "./plans/plan-subject.ts";

export const IN_SYNC = "InSync";

/** Devices with how they stand against desired state, in the order given. */
export async function deviceViews(store: GraphStore, devices: readonly DeviceRecord[]): Promise<readonly DeviceView[]> {
  const newest = await store.newestRevisions();
  const all = await store.conditions();
  const conditions = new Map(
    all
      .filter((condition) => condition.type === IN_SYNC && condition.subject.kind === "device")
      .map((condition) => [condition.subject.kind === "device" ? condition.subject.id : "", condition]),
  );
  // A pending commit can look like the desired configuration and still roll back.
  for (const { type, status, subject } of all)
    if (type === "Quarantined" && status === "true" && subject.kind === "device") conditions.delete(subject.id);
  for (const { id } of devices) if (store.transactions.unresolved(id) !== undefined) conditions.delete(id);
  return devices.map((device) => deviceView(device, syncState(newest.get(device.id), conditions.get(device.id))));
}

function deviceView(device: DeviceRecord, sync: SyncState): DeviceView {
  const host = device.host.includes(":") ? `[${device.host}]` : device.host;
  return {
    id: device.id,
    name: device.name,
    labels: device.labels,
    variables: device.variables,
    providerConfigRef: device.providerConfigRef,
    provider: device.provider,
    address: `${host}:${device.port}`,
    credentials: device.credentials,
    hostKey: device.hostKey,
    profile: {
      name: device.profile ?? device.chosenProfile,
      chosen: device.profile === undefined ? "announced" : "named",
      for: device.profileFor,
    },
    moduleSet: device.moduleSet,
    state: device.state,
    sync,
  };
}

/** A condition of an older revision of the device is never read as the present one; it is told as what was. */
function syncState(newest: number | undefined, condition: ConditionView | undefined): SyncState {
  if (newest === undefined) return { kind: "not-imported" };
  if (condition === undefined || condition.status === "unknown")
    return { kind: "unchecked", desired: newest, last: undefined };
  const { time: since, message, status, describes } = condition;
  if (describes !== "current") {
    const last = { kind: status === "true" ? "in-sync" : "drift", revision: describes.revision, since } as const;
    return { kind: "unchecked", desired: newest, last };
  }
  const revision = condition.revision ?? newest;
  return status === "true" ? { kind: "in-sync", revision, since } : { kind: "drift", revision, since, message };
}

export function conditionLine(condition: ConditionView): ConditionLine {
  const { type, status, reason, message, path, revision, time } = condition;
  const describes = condition.describes === "current" ? "current" : "earlier";
  return { type, status, reason, message, path, revision, describes, time };
}

export async function planSummary(store: GraphStore, view: PlanView): Promise<PlanSummary> {
  const { plan, state, opened, latest } = view;
  const { devices, ...subject } = await planSubject(store, plan);
  return {
    plan: plan.plan,
    ...subject,
    devices: devices.slice(0, 20),
    deviceCount: devices.length,
    digest: plan.digest,
    direction: plan.direction,
    policy: plan.policy,
    author: plan.author,
    state,
    opened,
    since: latest.time,
    operations: plan.operations,
    proposal: plan.proposal,
    follows: plan.follows,
    followsAs: plan.followsAs,
    reason: latest.reason,
    revision: latest.revision,
    waitsFor: await waitsFor(store, view),
  };
}

/** What somebody has to do so that the plan goes on, in words; undefined where nobody has to. */
export async function waitsFor(store: GraphStore, { plan, state }: PlanView): Promise<string | undefined> {
  if (state === PlanState.held) return heldText(await planWindow(store, plan.plan));
  if (state !== PlanState.waiting) return undefined;
  const needs = plan.approval ?? { approvals: 1 };
  const given = needs.approvals === 1 ? [] : givenApprovals(await store.approvals(plan.plan));
  return describeProgress(needs, given);
}

export function isOpen(view: PlanView): boolean {
  return !FINAL_PLAN_STATES.has(view.state);
}

export function planApproval(view: ApprovalView): PlanApproval {
  return view.kind === "approval"
    ? {
        kind: "approval",
        actor: view.approver,
        what: view.at !== undefined ? "approve, scheduled" : view.hold === "hold" ? "approve, hold" : "approve",
        message: view.comment,
        time: view.time,
      }
    : { kind: "refusal", actor: view.actor, what: view.what, message: view.message, time: view.time };
}

export async function planOutcomes(
  store: GraphStore,
  outcomes: readonly OutcomeView[],
): Promise<readonly PlanOutcome[]> {
  return Promise.all(
    outcomes.map(async ({ device, outcome }) => {
      const { kind, message, observation, differences, warnings = [], test, rejected } = outcome;
      return {
        device,
        name: (await store.device(device))?.name ?? device,
        kind,
        message,
        observation,
        differences,
        ...(warnings.length === 0 ? {} : { warnings }),
        ...(rejected === true ? { rejected } : {}),
        ...(test === undefined ? {} : { test }),
      };
    }),
  );
}

/** With the names of devices in place of their ids. */
export function statusView(status: ServiceStatus, names: ReadonlyMap<string, string>): ServiceStatus {
  if (status.kind === "consistent") return status;
  const because = status.because.map((each) => ({ ...each, device: names.get(each.device) ?? each.device }));
  return { ...status, because };
}

/** `then`: as of an earlier revision, of which nobody knows whether it was paused. */
export function serviceView(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
  when: "now" | "then" = "now",
): ServiceView {
  return {
    name: service.name,
    definition: { name: service.definition.name, version: service.definition.version },
    targets: service.targets.map((id) => names.get(id) ?? id).sort(),
    status: statusView(service.status, names),
    ...resourceViews(service, names),
    revision: service.revision,
    paused: when === "then" ? undefined : service.paused ? "paused" : "active",
  };
}

function resourceViews(
  service: ServiceState,
  names: ReadonlyMap<string, string>,
): Pick<ServiceView, "families" | "waiting"> {
  const devices = service.details?.resources;
  if (devices === undefined) return {};
  return {
    families: Object.fromEntries(
      devices.map(({ device, family, familyVersion }) => [
        names.get(device) ?? device,
        { name: family, version: familyVersion },
      ]),
    ),
    waiting: waitingConditions(service).map((each) => ({ ...each, device: names.get(each.device) ?? each.device })),
  };
}

/** Names by id. A removed device has its name still, unless another one has taken it. */
export async function deviceNames(store: GraphStore): Promise<ReadonlyMap<string, string>> {
  const all = await store.everyDevice();
  const taken = new Map<string, number>();
  for (const { name } of all) taken.set(name, (taken.get(name) ?? 0) + 1);
  return new Map(
    all.filter(({ name, state }) => state !== "removed" || taken.get(name) === 1).map(({ id, name }) => [id, name]),
  );
}
