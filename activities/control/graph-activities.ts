/** Turns the server's steps into activities. Every write is idempotent, so an activity may be delivered twice. */
import { ApplicationFailure, Context } from "@temporalio/activity";
import type { GraphActivities } from "../../contract/activities.ts";
import type { LockActivities } from "../../contract/activities/transaction.ts";
import { FailureType } from "../../contract/failure.ts";
import { proposalSteps } from "../../server/delivery/changes/proposals.ts";
import { inventorySteps } from "../../server/inventory/devices/device-records.ts";
import { observationSteps } from "../../server/operations/devices/observations.ts";
import { revisionSteps } from "../../server/delivery/transactions/revisions.ts";
import { hostGoalSteps } from "../../server/operations/hosts/host-goals.ts";
import { listSteps } from "../../server/base/list-steps.ts";
import { approvalSteps } from "../../server/delivery/plans/decisions/approvals.ts";
import { retrySteps } from "../../server/delivery/plans/follow-ups/retries.ts";
import { planSteps } from "../../server/delivery/plans/planning/plan-records.ts";
import type { ServerContext } from "../../server/inventory/server-context.ts";
import type { StepRuntime } from "../../server/base/step-runtime.ts";
import { type LockOptions, lockSteps } from "../../server/delivery/transactions/locks.ts";
import { pausedReasons } from "../../server/delivery/transactions/paused-writes.ts";
import { rolloutSteps } from "../../server/delivery/transactions/rollout/rollouts.ts";
import { transactionSteps } from "../../server/delivery/transactions/transaction-steps.ts";
import { beating } from "../heartbeat.ts";
import { translated } from "../to-application-failure.ts";
import { decommissionSteps } from "../../server/operations/devices/decommission.ts";
import { discoverySteps } from "../../server/operations/services/discovery-runs.ts";
import { pullSteps } from "../../server/operations/pulls/pull-runs.ts";
import { limitingLostWorkers } from "../lost-workers.ts";
import { withReadsEndingOnFullDisk } from "../../server/inventory/disk/new-work.ts";
import { openingSteps } from "../../server/delivery/calendars/opening-steps.ts";
import { procedureSteps } from "../../server/delivery/procedures/procedure-steps.ts";
import { compute } from "../../server/intent/defects/compute.ts";
import { requestedSubject } from "../../server/intent/defects/requested-subject.ts";
import { resumeSteps } from "../../server/delivery/plans/follow-ups/resume-plan.ts";
import { changeSteps } from "../../server/delivery/plans/lifecycle/change-steps.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import type { ChangeActivities } from "../../contract/activities/change.ts";

const runtime: StepRuntime = {
  activityId: () => Context.current().info.activityId,
  heartbeat: (details) => {
    Context.current().heartbeat(details);
  },
  sleep: (ms) => Context.current().sleep(ms),
};

function cancellation(): AbortSignal {
  return Context.current().cancellationSignal;
}

function throwIfCancelled(): void {
  cancellation().throwIfAborted();
}

export function createGraphActivities(context: ServerContext): GraphActivities {
  const steps = withReadsEndingOnFullDisk(context.store, {
    ...inventorySteps(context),
    ...proposalSteps(context, throwIfCancelled),
    ...observationSteps(context),
    ...planSteps(context),
    ...approvalSteps(context, runtime),
    ...retrySteps(context),
    ...resumeSteps(context),
    ...transactionSteps(context, runtime),
    ...rolloutSteps(context, runtime),
    ...hostGoalSteps(context),
    ...decommissionSteps(context),
    ...revisionSteps(context),
    ...listSteps(context.store),
    ...openingSteps(context),
    ...procedureSteps(context),
    ...discoverySteps(context),
    ...pullSteps(context),

    /** The workflow polls through Temporal's retries. */
    async requireUnpaused(planned) {
      const [reason] = await pausedReasons(context.store, [planned]);
      if (reason !== undefined) throw ApplicationFailure.retryable(reason.message, FailureType.failedPrecondition);
    },
  });
  /** `doing` names the work in a failure. */
  function computation<Input extends object, Output>(
    doing: string,
    step: (input: Input) => Promise<Output>,
  ): (input: Input) => Promise<Output> {
    return limitingLostWorkers(doing, (input: Input) =>
      compute(
        doing,
        () => step(input),
        () => requestedSubject(context, input),
      ),
    );
  }
  const others = beating(steps);
  const record: GraphActivities["commitRevision"] = computation("recording this change", (input) =>
    steps.commitRevision(input),
  );
  return translated<GraphActivities>({
    ...others,
    compileProposal: computation("compiling this change", (input) => steps.compileProposal(input)),
    compileAccept: computation("compiling this change", (input) => steps.compileAccept(input)),
    importObservation: computation("importing this device", (input) => steps.importObservation(input)),
    discoverNext: computation("discovering resources", (input) => steps.discoverNext(input)),
    computePull: computation("pulling these files", (input) => steps.computePull(input)),
    planTarget: computation("preparing a device's plan", (input) => steps.planTarget(input)),
    groupPlanned: computation("making this plan", (input) => steps.groupPlanned(input)),
    storePlan: computation("making this plan", (input) => steps.storePlan(input)),
    storeHostPlan: computation("making this plan", (input) => steps.storeHostPlan(input)),
    roundPreviews: computation("previewing this procedure", (input) => steps.roundPreviews(input)),
    storeProcedure: computation("making this plan", (input) => steps.storeProcedure(input)),
    // The revision of a plan belongs to its rollout.
    commitRevision: (request) => (request.cause.kind === "record" ? record(request) : others.commitRevision(request)),
  });
}

export function createChangeActivities(context: RequestContext): ChangeActivities {
  return translated(beating(changeSteps(context, cancellation)));
}

export function createLockActivities(options: LockOptions): LockActivities {
  return translated(lockSteps(options, runtime));
}
