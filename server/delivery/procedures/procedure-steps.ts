/** The workflow steps of procedures. */
import type { ProcedureActivities } from "../../../contract/activities/procedure.ts";
import { planForWorkflow } from "../plans/plan-for-workflow.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { storeProcedure } from "./preview/store-procedure.ts";
import { advanceProcedure } from "./run/advance.ts";
import { approveStep } from "./run/approve-step.ts";
import { refuseUndrained } from "./run/drained-devices.ts";
import { openProcedure } from "./run/open-procedure.ts";
import { previewJobs } from "./step-jobs.ts";
import { storedRequest } from "../../base/stored/stored-procedure.ts";

export function procedureSteps(context: ServerContext): ProcedureActivities {
  const { store } = context;
  return {
    async roundPreviews({ plan, options, round, request: digest }) {
      const request = await storedRequest(store, digest);
      if (round >= request.rounds.length) return undefined;
      return previewJobs({ plan, request, options }, round, { withBack: true });
    },
    storeProcedure: (request) => storeProcedure(context, request),
    async openProcedure({ plan, retry, actor }) {
      const view = await store.plan(plan);
      if (view?.plan.isProcedure !== true) throw new RefusedError(`there is no procedure ${plan}`, []);
      await openProcedure(store, view, retry, actor);
      return planForWorkflow(context, view.plan, { unreachable: 0 });
    },
    advanceProcedure: (request) => advanceProcedure(context, request),
    approveStep: ({ plan }) => approveStep(context, plan),
    refuseUndrained: ({ plan, checks }) => refuseUndrained(context, plan, checks),
  };
}
