/** Starts the workflow of a waiting plan again, after Temporal has lost it. The plan goes on waiting where it was. */
import type { PlanControl } from "../../../../contract/activities/plan.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { type PlanSource, workflowId } from "../../../../contract/workflows.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { planForWorkflow } from "../plan-for-workflow.ts";
import { planCommit, planContents, planWindow, isDeferred } from "../../../base/stored/stored-plan.ts";
import { retrySource } from "./retry-plan.ts";
import { originLocks } from "../../../../contract/commit.ts";

export async function resumePlan(context: RequestContext, view: PlanView): Promise<void> {
  const { store, temporal, timing } = context;
  const { plan, author } = view.plan;
  const { options } = await planContents(store, view.plan);
  const input = { plan, actor: author, source: await sourceOf(context, view), options, timing, resumes: true } as const;
  await temporal.start({ workflow: "planAndApply", id: workflowId.planAndApply(plan), input, reuse: "once" });
}

async function sourceOf({ store, transactionLimit }: RequestContext, view: PlanView): Promise<PlanSource> {
  const { sections, unreachable, submission, request = "" } = await planContents(store, view.plan);
  if (view.plan.isProcedure) return { kind: "procedure", request, devices: [], maxDevices: transactionLimit };
  const ids = [...sections, ...unreachable].map(({ device }) => device);
  const source = await retrySource(store, view, await storeList(store, ids));
  return source.kind === "change" ? { ...source, submission } : source;
}

export function resumeSteps(context: ServerContext): Pick<PlanControl, "waitingPlan"> {
  const { store } = context;
  return {
    async waitingPlan({ plan }) {
      const view = await store.plan(plan);
      const state = view?.state;
      if (view === undefined || (state !== PlanState.waiting && state !== PlanState.held))
        throw new RefusedError(`plan ${plan} is not waiting`, []);
      const { sections, unreachable } = await planContents(store, view.plan);
      const { body } = view.plan;
      return {
        state,
        stored: await planForWorkflow(context, view.plan, { unreachable: unreachable.length }),
        devices: await storeList(store, sections),
        unreachable: await storeList(store, await withNames(context, unreachable)),
        body,
        keys: body === undefined ? [] : originLocks(await planCommit(store, view.plan)),
        window: await planWindow(store, plan),
        isDeferred: await isDeferred(store, view),
      };
    },
  };
}

function withNames<Entry extends { readonly device: string }>(
  context: ServerContext,
  entries: readonly Entry[],
): Promise<readonly (Entry & { readonly name: string })[]> {
  return Promise.all(entries.map(async (each) => ({ ...each, name: (await context.device(each.device)).name })));
}
