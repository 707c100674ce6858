/** Reopens a plan for another attempt. */
import type { PlanControl } from "../../../../contract/activities/plan.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { judgeRetry } from "./retry-scope.ts";
import { committedRevision, planCommit, planContents, planWindow } from "../../../base/stored/stored-plan.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { loadList, storeList } from "../../../../graph/documents/stored-list.ts";
import { attemptDevices } from "../../transactions/rollout/rollouts.ts";
import { originLocks } from "../../../../contract/commit.ts";
import { planForWorkflow } from "../plan-for-workflow.ts";
import { takeUpAgain } from "../../../../graph/plans/plan-facts.ts";

type ReopenRequest = Omit<Parameters<PlanControl["reopenPlan"]>[0], "devices"> & {
  readonly devices: readonly string[];
};

export function retrySteps(context: ServerContext): Pick<PlanControl, "reopenPlan"> {
  const { store } = context;
  return {
    async reopenPlan(request) {
      const { plan } = request;
      const devices = await loadList(store, request.devices);
      const view = await store.plan(plan);
      if (view === undefined) throw new RefusedError(`there is no plan ${plan}`, []);
      const revision = await committedRevision(store, view);
      const isRepeat = view.state === PlanState.applying && view.latest.comment === request.retry;
      if (!isRepeat) await reopen(context, view, { ...request, devices });
      const { sections, unreachable } = await planContents(store, view.plan);
      const retried = new Set(devices);
      const outcomes = await store.outcomes(plan);
      const applied = outcomes.filter(
        ({ device, outcome }) => outcome.kind === "applied" && !retried.has(device),
      ).length;
      // Retried devices count too: the retry may not reach what an earlier attempt left on them.
      const uncertain = outcomes.filter(
        ({ outcome: { kind } }) => kind === "unknown" || kind === "compensation-refused",
      );
      const body = revision === undefined ? view.plan.body : undefined;
      return {
        stored: await planForWorkflow(context, view.plan, { unreachable: unreachable.length }),
        sections: await storeList(store, await attemptDevices(store, { plan, retry: { id: request.retry, devices } })),
        body,
        keys: body === undefined ? [] : originLocks(await planCommit(store, view.plan)),
        revision,
        window: await planWindow(store, plan),
        others: {
          changed: applied + uncertain.length,
          failed: sections.length + unreachable.length - retried.size - applied,
        },
      };
    },
  };
}

/** Checks again what the API checked: a workflow can also be started directly in Temporal. */
async function reopen(
  context: ServerContext,
  view: PlanView,
  { plan, retry, actor, devices }: ReopenRequest,
): Promise<void> {
  const scope = await judgeRetry(context, view, devices);
  if (scope.kind === "refused") throw new RefusedError(scope.message, []);
  if (scope.devices.length > new Set(devices).size)
    throw new RefusedError(`plan ${plan} can only be retried on all its devices`, []);
  await takeUpAgain(context.store, plan);
  await context.store.recordPlanState({
    plan,
    state: PlanState.applying,
    actor,
    comment: retry,
    reason: `retried by ${actor}`,
    revision: view.latest.revision,
  });
}
