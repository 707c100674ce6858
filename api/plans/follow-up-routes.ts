/** What can follow a plan: another attempt, a fresh plan for the same request, or its inverse. */
import type { FastifyInstance } from "fastify";
import { z } from "zod";
import type { DecisionAnswer } from "../../contract/api/plans/views.ts";
import type { PlanPermissions } from "../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { type PlanRetry, type PlanSource, workflowId } from "../../contract/workflows.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { retryScope } from "../../server/plans/follow-ups/retry-scope.ts";
import { type PlanContents, appliedDevices, committedRevision, planContents } from "../../server/plans/stored-plan.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { RequestError, conflict, failureBody } from "../../server/request-error.ts";
import type { RequestContext } from "../../server/request-context.ts";
import { findDevices } from "../../server/devices/find-device.ts";
import { findPlan } from "../../server/plans/find-plan.ts";
import { newRunId } from "../../server/new-id.ts";
import { readHeader, readSection } from "../../server/plans/plan-document.ts";
import { durationField } from "../../server/plans/plan-times.ts";
import { legacyRoute } from "../http/route.ts";
import { askUntil } from "../../server/long-poll.ts";
import { changeOptionsShape, permissionsShape } from "../../contract/api/changes/requests.ts";
import { permissionsOf, startChange } from "../../server/changes/start-change.ts";
import { startPlan } from "../../server/plans/start-plan.ts";
import type { List } from "../../contract/list.ts";
import { storeList } from "../../graph/documents/stored-list.ts";

const retrySchema = z.strictObject({
  devices: z.array(z.string().min(1)).default([]),
  waitForDevices: durationField.optional(),
});
const refreshSchema = z.strictObject(permissionsShape);
const revertSchema = z.strictObject({ ...changeOptionsShape, mode: changeOptionsShape.mode.default("plan") });

const START_SECONDS = 20;
/** Paths travel in workflow payloads. */
const MOST_PATHS = 200;

export function addFollowUpRoutes(app: FastifyInstance, context: RequestContext): void {
  const { store } = context;

  legacyRoute(app, "POST /v1/plans/:plan/retry", {
    role: ["operator", "approver"],
    summary: "Retry a plan under its approval",
    body: retrySchema,
    handle: async ({ params, body, actor }): Promise<DecisionAnswer> => {
      const retry = { id: newRunId("retry"), actor, waitForDevicesMs: body.waitForDevices };
      const view = await findPlan(store, params.plan);
      const { plan } = view.plan;
      const named = body.devices.length === 0 ? [] : (await findDevices(store, body.devices)).map(({ id }) => id);
      const scope = await retryScope(store, view, named);
      if (scope.kind === "refused") {
        const { code, message, remedy } = scope;
        await store.recordRefusal({
          plan,
          what: "retry",
          actor: retry.actor,
          code,
          message,
          key: `${plan}/${retry.id}`,
        });
        throw conflict(code, message, remedy);
      }
      await startRetry(context, view, { retry, devices: await storeList(store, scope.devices) });
      await untilReopened(context, view);
      const isWidened = named.length > 0 && scope.devices.length > new Set(named).size;
      const notice = isWidened ? `plan ${plan} is all-or-nothing, so all its devices are retried` : undefined;
      return { plan, state: PlanState.applying, notice };
    },
  });

  legacyRoute(app, "POST /v1/plans/:plan/refresh", {
    role: "operator",
    summary: "Plan the same request again",
    body: refreshSchema,
    status: 202,
    handle: async ({ params, actor, body: permissions }): Promise<StartedSubmission> => {
      const view = await findPlan(store, params.plan);
      if (view.state === PlanState.applying || view.state === PlanState.applied)
        throw conflict("wrong-state", `plan ${view.plan.plan} is ${view.state} and cannot be refreshed`);
      return refresh(context, view, { actor, permissions });
    },
  });

  legacyRoute(app, "POST /v1/plans/:plan/revert", {
    role: "operator",
    summary: "Plan the inverse of an applied plan",
    body: revertSchema,
    status: 202,
    handle: async ({ params, actor, body: change }): Promise<StartedSubmission> => {
      const { plan: record, state } = await findPlan(store, params.plan);
      const { plan, direction, policy } = record;
      if (direction === "export")
        throw conflict(
          "wrong-state",
          `plan ${plan} exported a host's goal file`,
          "tenure site put, with the earlier site model",
        );
      if (state !== PlanState.applied && state !== PlanState.partial)
        throw conflict("wrong-state", `plan ${plan} is ${state}; only an applied or partial plan can be reverted`);
      const link = { kind: "revert", plan } as const;
      return startChange(context, link, {
        change: { policy: change.rollout === undefined ? policy : "per-device", ...change },
        actor,
        follows: link,
      });
    },
  });
}

/** A retry reuses the plan's workflow id, so there is at most one at a time, and cancel and progress find it. */
async function startRetry(
  { store, temporal, timing, closing }: RequestContext,
  { plan: record }: PlanView,
  { retry, devices }: { readonly retry: PlanRetry; readonly devices: List<string> },
): Promise<void> {
  const { plan, author, proposal, body } = record;
  const id = workflowId.planAndApply(plan);
  const { options, paths } = await planContents(store, record);
  const source: PlanSource =
    proposal === undefined
      ? driftSource(record, devices, paths)
      : { kind: "change", proposal, body, devices, keys: [] };
  // The previous run journals its end a moment before it closes.
  await askUntil(() => temporal.state(id), { done: (run) => run?.kind !== "running", waitSeconds: 5, signal: closing });
  const input = { plan, actor: author, source, options, timing, retry };
  const started = await temporal.start({ workflow: "planAndApply", id, input, reuse: "after-close" });
  if (started.kind === "already-started")
    throw conflict("wrong-state", `plan ${plan} is still running`, `tenure plan watch ${plan}`);
}

/** So that a caller who then watches the plan does not see the end of the previous attempt. */
async function untilReopened(
  { store, temporal, closing }: RequestContext,
  { plan: { plan }, latest }: PlanView,
): Promise<void> {
  const isReopened = async (): Promise<boolean> => {
    const run = await temporal.state(workflowId.planAndApply(plan));
    if (run?.kind === "failed") throw new RequestError(409, failureBody(run.failure));
    return (await findPlan(store, plan)).latest.time !== latest.time;
  };
  if (await askUntil(isReopened, { done: Boolean, waitSeconds: START_SECONDS, signal: closing })) return;
  throw new RequestError(503, {
    code: "unanswered",
    message: `the retry of plan ${plan} is queued, but no worker has taken it yet`,
    remedy: "tenure status",
  });
}

async function refresh(
  context: RequestContext,
  view: PlanView,
  { actor, permissions }: { readonly actor: string; readonly permissions: PlanPermissions },
): Promise<StartedSubmission> {
  const { store } = context;
  const { plan, direction, digest } = view.plan;
  const follows = { kind: "refresh", plan } as const;
  const { scope, proposal, policy } = await readHeader(store, digest);
  if (scope.kind === "host" && proposal !== undefined) {
    const source = { kind: "host", host: scope.host, goal: proposal, devices: [] } as const;
    return startPlan(context, {
      actor,
      follows,
      source,
      options: { policy, includeDrift: "leave", unrelated: "refuse" },
    });
  }
  const contents = await planContents(store, view.plan);
  const rollout =
    permissions.rollout === undefined
      ? contents.options.rollout
      : { ...contents.options.rollout, ...permissions.rollout };
  const options = { ...contents.options, ...permissionsOf({ ...contents.options, ...permissions, rollout }) };
  if (direction === "change" && (await committedRevision(store, view)) === undefined) {
    if (contents.submission !== undefined)
      return startChange(context, contents.submission, { change: { ...options, mode: "plan" }, actor, follows });
    throw conflict(
      "wrong-state",
      `plan ${plan} was made by an earlier version of Tenure, which did not store the request`,
      "repeat the command that made it: tenure service put, service remove or rollback",
    );
  }
  // Desired state has the change already, or there was none: plan what the remaining devices lack.
  const devices = await remainingDevices(store, plan, contents);
  const paths = direction === "change" ? await touchedPaths(store, contents, devices) : contents.paths;
  return startPlan(context, {
    actor,
    follows,
    options: { ...options, completes: proposal ?? options.completes },
    source: driftSource(view.plan, await storeList(store, devices), paths),
  });
}

function driftSource({ direction }: PlanRecord, devices: List<string>, paths: readonly string[]): PlanSource {
  return { kind: "drift", direction: direction === "accept" ? "accept" : "enforce", devices, paths };
}

async function remainingDevices(
  store: GraphStore,
  plan: string,
  { sections, unreachable }: PlanContents,
): Promise<readonly string[]> {
  const applied = await appliedDevices(store, plan);
  const managed = new Set((await store.devices()).map(({ id }) => id));
  const devices = [...sections, ...unreachable]
    .map(({ device }) => device)
    .filter((id) => managed.has(id) && !applied.has(id));
  if (devices.length === 0) throw conflict("wrong-state", `plan ${plan} has no devices left to plan for`);
  return devices;
}

/** None, which means whole devices, unless one short list of paths is valid on all of them. */
async function touchedPaths(
  store: GraphStore,
  contents: PlanContents,
  devices: readonly string[],
): Promise<readonly string[]> {
  const sections = contents.sections.filter(({ device }) => devices.includes(device));
  if (sections.length < devices.length) return [];
  const [paths, moduleSets] = [new Set<string>(), new Set<string>()];
  for (const { section } of sections) {
    const { operations, moduleSet } = await readSection(store, section);
    moduleSets.add(moduleSet);
    for (const { path } of operations) paths.add(path);
  }
  return moduleSets.size === 1 && paths.size <= MOST_PATHS ? [...paths].sort() : [];
}
