/** Plans in the journal: stored with their digest, approved once, followed to their end. */
import { Context } from "@temporalio/activity";
import type { GraphActivities } from "../../contract/activities.ts";
import type { StorePlanRequest, StoredPlan } from "../../contract/activities/plan.ts";
import type { ProposalDocument } from "../../contract/documents.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { givenApprovals } from "../../graph/reads/plan-reads.ts";
import { type StoreErrorCode, isStoreError } from "../../graph/store-error.ts";
import { type PlanInQuestion, groupsOf, requirementOf } from "../../plan/approval/approval-policy.ts";
import { describeProgress } from "../../plan/approval/approvals.ts";
import { IMPACT_CLASSES } from "../../plan/operation.ts";
import { type PlanHeader, type PlanSection, headerDocument, planHeader } from "../../plan/documents/plan-document.ts";
import type { RevisionBody } from "../../services/desired-state.ts";
import { statusChanges } from "./status-changes.ts";
import { canonicalText, readFormat } from "../documents.ts";
import type { GraphContext } from "./graph-context.ts";
import { instanceChanges } from "./instance-changes.ts";
import { recordOutcomes } from "./record-outcomes.ts";
import { storedPlan } from "./stored-plan.ts";
import { createTransactionActivities } from "./transaction-activities.ts";

export function createPlanActivities(
  context: GraphContext,
): Pick<GraphActivities, "storePlan" | "journalApproval" | "journalRefusal" | "recordPlanState"> &
  ReturnType<typeof createTransactionActivities> {
  return {
    ...createTransactionActivities(context),
    async storePlan(request): Promise<StoredPlan> {
      // A repeat is told what stands: the approval policy may be another one by now.
      const present = await context.store.plan(request.plan);
      if (present !== undefined) return storedPlan(present.plan, { unreachable: request.unreachable.length });
      const named = await Promise.all(
        request.sections.map(async (each) => ({ ...each, name: (await context.device(each.device)).name })),
      );
      const unread = await Promise.all(
        request.unreachable.map(async ({ device }) => (await context.device(device)).name),
      );
      const effects = await effectsOf(context, request);
      const definitions = await definitionsOf(context, request);
      const approval = requirementOf(context.approvalPolicy, {
        direction: request.direction,
        devices: await Promise.all(named.map(({ name, section }) => impactOn(context, name, section))),
      });
      const header = planHeader({
        direction: request.direction,
        policy: request.options.policy,
        scope:
          request.direction === "change"
            ? { kind: "proposal" }
            : { kind: "devices", devices: [...named.map((each) => each.name), ...unread], paths: request.paths },
        allowUnrelated: request.options.unrelated === "allow",
        includeDrift: request.options.includeDrift === "include",
        ...(request.proposal === undefined ? {} : { proposal: request.proposal }),
        ...(request.body === undefined ? {} : { revisionBody: request.body }),
        approval,
        ...effects,
        ...(definitions.length === 0 ? {} : { definitions }),
        ...(unread.length === 0 ? {} : { unread }),
        sections: Object.fromEntries(named.map((each) => [each.name, each.section])),
      });
      const digest = await context.store.documents.put(headerDocument(header));
      const contents = await context.store.documents.put(
        canonicalText({
          format: "tenure-plan-contents/1",
          sections: request.sections,
          unreachable: request.unreachable,
          paths: request.paths,
          options: request.options,
        }),
      );
      const plan: PlanRecord = {
        plan: request.plan,
        digest,
        direction: request.direction,
        policy: request.options.policy,
        author: request.actor,
        proposal: request.proposal,
        body: request.body,
        contents,
        operations: request.sections.reduce((sum, each) => sum + each.operations, 0),
        approval,
        follows: undefined,
      };
      const stored = storedPlan(plan, { unreachable: request.unreachable.length });
      // It can be approved from here on: a decision that comes before the workflow got this far waits there.
      const ended = stored.unreachable === 0 ? PlanState.applied : PlanState.partial;
      await context.store.putPlan({ plan, state: stored.nothingToDo ? ended : PlanState.waiting });
      return stored;
    },

    async journalApproval({ plan, approve }) {
      const refuse = async (code: string, message: string) => {
        await context.store.recordRefusal({
          plan,
          what: "approve",
          actor: approve.approver,
          code,
          message,
          key: refusalKey(plan),
        });
        return { kind: "refused" as const, code, message };
      };
      const view = await context.store.plan(plan);
      if (view === undefined) return { kind: "refused", code: "unknown-plan", message: `there is no plan ${plan}` };
      const { author, approval: needs = { approvals: 1, author: context.approvalPolicy.author } } = view.plan;
      const { approver } = approve;
      if (needs.author === "may-not-approve" && author === approver)
        return refuse("author", `${approver} wrote plan ${plan}; another person has to approve it`);
      // A repeat finds its record whatever key it was written under: those of earlier versions named no approver.
      const isRepeat = givenApprovals(await context.store.approvals(plan)).some((each) => each.approver === approver);
      try {
        if (!isRepeat)
          await context.store.recordApproval({
            plan,
            digest: approve.digest,
            approver,
            comment: approve.comment,
            expires: undefined,
            hold: approve.hold,
            groups: groupsOf(context.approvalPolicy, approver),
            key: `approve/${plan}/${approver}`,
          });
      } catch (error) {
        if (isStoreError(error) && REFUSED_APPROVALS.has(error.code)) return refuse(error.code, error.message);
        throw error;
      }
      const state = (await context.store.plan(plan))?.state;
      if (state === PlanState.held || state === PlanState.applying) return { kind: "approved", state };
      if (state !== PlanState.waiting) return refuse("wrong-state", `plan ${plan} is ${state ?? "gone"}, not waiting`);
      const given = givenApprovals(await context.store.approvals(plan));
      return { kind: "counted", progress: describeProgress(needs, given) };
    },

    async journalRefusal({ plan, actor, what, code, message }) {
      await context.store.recordRefusal({
        plan,
        what,
        actor,
        code,
        message,
        key: refusalKey(plan),
      });
    },

    async recordPlanState({ plan, state, decision, revision, outcomes, reason }) {
      // A plan that failed before it stood has no record; its workflow tells the client.
      const view = await context.store.plan(plan);
      if (view === undefined) return;
      // A transaction journals its own outcomes, and recovery may have newer ones.
      const own = outcomes.filter(({ transaction }) => transaction === undefined);
      await recordOutcomes(context, { plan: view.plan, state }, { outcomes: own, revision });
      await context.store.recordPlanState({
        plan,
        state,
        actor: decision?.actor,
        comment: decision?.comment,
        reason,
        revision,
      });
    },
  };
}

const REFUSED_APPROVALS: ReadonlySet<string> = new Set<StoreErrorCode>([
  "wrong-digest",
  "wrong-state",
  "wrong-approver",
]);

/** What the operations of a section may do, where any rule asks. */
async function impactOn(
  { approvalPolicy, read }: GraphContext,
  name: string,
  section: string,
): Promise<PlanInQuestion["devices"][number]> {
  if (approvalPolicy.rules.length === 0) return { name, impact: [] };
  const { impact } = JSON.parse(await read(section)) as Pick<PlanSection, "impact">;
  return { name, impact: IMPACT_CLASSES.filter((each) => impact[each] !== undefined) };
}

/** What the plan makes of service instances and of the status of services; nothing where desired state does not change. */
async function effectsOf(
  { read, store }: GraphContext,
  { body: digest }: StorePlanRequest,
): Promise<Pick<PlanHeader, "affected" | "instances">> {
  if (digest === undefined) return {};
  const body = JSON.parse(await read(digest)) as RevisionBody;
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  const { services } = await store.desiredState({ devices: [], services: body.services.map(({ name }) => name) });
  const affected = statusChanges(body, names);
  const instances = instanceChanges(body, services, names);
  return { ...(affected.length === 0 ? {} : { affected }), ...(instances.length === 0 ? {} : { instances }) };
}

async function definitionsOf(
  context: GraphContext,
  { proposal }: StorePlanRequest,
): Promise<ProposalDocument["definitions"]> {
  if (proposal === undefined) return [];
  return (await readFormat<ProposalDocument>(context.read, proposal, "tenure-proposal/1")).definitions;
}

/** One record a refusal, however often the activity that records it is delivered: its id is the workflow's own. */
function refusalKey(plan: string): string {
  return `refuse/${plan}/${Context.current().info.activityId}`;
}
