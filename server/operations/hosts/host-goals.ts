/** A new goal file of a host is compared with the exported one, approved as a plan, and then exported. */
import type { GraphActivities } from "../../../contract/activities.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { exportedGoal, recordExport } from "./exported-goals.ts";
import type { PlanRecord } from "../../../graph/journal/plan-record.ts";
import { givenApprovals } from "../../../graph/reads/plan-reads.ts";
import { isLostDocument } from "../../../graph/store-error.ts";
import { requirementOf } from "../../../plan/approval/approval-policy.ts";
import { stillNeeded } from "../../../plan/approval/approvals.ts";
import { goalChanges } from "../../../plan/compare/goal-changes.ts";
import type { PlainJsonObject } from "../../../plan/documents/plain-json.ts";
import { type PlanHeader, headerDocument, planHeader } from "../../../plan/documents/plan-document.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { hostName } from "../../../hosts/input-forms.ts";
import { parseHostGoal } from "../../../hosts/parse-host-goal.ts";
import { type TypedWindow, readWindow } from "../../delivery/changes/read-window.ts";
import { startPlan } from "../../delivery/plans/start-plan.ts";
import { readInput } from "../../base/read-input.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import { RequestError } from "../../base/request-error.ts";
import { refuseUnaccepted } from "../../inventory/policies/accepted-policies.ts";
import { planForWorkflow } from "../../delivery/plans/plan-for-workflow.ts";
import { openPlan } from "../../delivery/plans/lifecycle/open-plan.ts";

export async function submitHostGoal(
  context: RequestContext,
  name: string,
  { goal, ...times }: TypedWindow & { readonly goal: string },
  actor: string,
): Promise<StartedSubmission> {
  const host = readInput(hostName, name, "path");
  const parsed = parseHostGoal(goal);
  if (parsed.kind === "error") {
    const message = `cannot compile a goal file for host ${host}; nothing was written`;
    throw new RequestError(400, { code: "Refused", message, diagnostics: parsed.diagnostics });
  }
  const window = readWindow(times, context.timeZone);
  return startPlan(context, {
    actor,
    source: { kind: "host", host, goal: await context.store.documents.put(goal), devices: [] },
    options: { policy: "all-or-nothing", includeDrift: "leave", unrelated: "refuse", window },
  });
}

export function hostGoalSteps(context: ServerContext): Pick<GraphActivities, "storeHostPlan" | "exportHostGoal"> {
  const { store, read } = context;
  const contentOf = async (goal: string): Promise<PlainJsonObject> => JSON.parse(await read(goal)) as PlainJsonObject;
  /** A lost file counts as empty, so that its host can get a new one. */
  const exportedContent = async (goal: string | undefined): Promise<PlainJsonObject> => {
    if (goal === undefined) return {};
    return contentOf(goal).catch((error: unknown) => {
      if (isLostDocument(error)) return {};
      throw error;
    });
  };
  return {
    async storeHostPlan({ plan, actor, host, goal, follows, window }) {
      const present = await store.plan(plan);
      if (present !== undefined) return planForWorkflow(context, present.plan, { unreachable: 0 });
      const exported = (await exportedGoal(store, host))?.digest;
      const changes = goalChanges(await exportedContent(exported), await contentOf(goal));
      const [direction, policy] = ["export", "all-or-nothing"] as const;
      refuseUnaccepted(context);
      const approval = requirementOf(context.approvalPolicy, { direction, devices: [{ name: host, impact: [] }] });
      const header = planHeader({
        ...{ direction, policy, allowUnrelated: false, includeDrift: false, approval, sections: {} },
        ...{ proposal: goal, changes },
        ...(window === undefined ? {} : { window }),
        scope: { kind: "host", host, ...(exported === undefined ? {} : { exported }) },
      });
      const record: PlanRecord = {
        ...{ plan, direction, policy, author: actor, proposal: goal, body: undefined, approval, follows },
        digest: await store.documents.put(headerDocument(header)),
        contents: await store.documents.put(canonicalText({ format: "tenure-plan-contents/1", sections: [] })),
        operations: changes.length,
      };
      const stored = await planForWorkflow(context, record, { unreachable: 0 });
      await openPlan(store, record, stored.nothingToDo ? PlanState.applied : PlanState.waiting);
      return stored;
    },

    async exportHostGoal({ plan }) {
      const record = (await store.plan(plan))?.plan;
      const scope = record && (JSON.parse(await read(record.digest)) as PlanHeader).scope;
      if (record?.proposal === undefined || scope?.kind !== "host")
        throw new RefusedError(`plan ${plan} has no goal file for a host`, []);
      // A journal that was restored from a backup may lack approvals that the workflow has seen.
      const given = givenApprovals(await store.approvals(plan));
      if (stillNeeded(record.approval ?? { approvals: 1 }, given).approvals > 0)
        throw new RefusedError(`no approval of plan ${plan} is recorded; create the plan again`, []);
      const { host } = scope;
      const exported = await exportedGoal(store, host);
      // The activity may be retried.
      if (exported?.digest === record.proposal) return { kind: "exported" };
      if (exported?.digest !== scope.exported) {
        const now = exported === undefined ? "none is exported now" : `${exported.message}, digest ${exported.digest}`;
        return {
          kind: "stale",
          reason: `host ${host}: the exported goal file changed since the plan was made: ${now}`,
        };
      }
      await recordExport(store, { host, digest: record.proposal, plan });
      return { kind: "exported" };
    },
  };
}
