/** Goal files of hosts: compared with the exported one, approved like any plan, then there for the host to fetch. */
import type { GraphActivities } from "../../contract/activities.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { exportedGoal, recordExport } from "./exported-goals.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import { givenApprovals } from "../../graph/reads/plan-reads.ts";
import { isLostDocument } from "../../graph/store-error.ts";
import { requirementOf } from "../../plan/approval/approval-policy.ts";
import { stillNeeded } from "../../plan/approval/approvals.ts";
import { goalChanges } from "../../plan/compare/goal-changes.ts";
import type { PlainJsonObject } from "../../plan/documents/plain-json.ts";
import { type PlanHeader, headerDocument, planHeader } from "../../plan/documents/plan-document.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { ServerContext } from "../server-context.ts";
import { storedPlan } from "../plans/plan-header.ts";
import { RefusedError } from "../refused-error.ts";

export function hostGoalSteps(context: ServerContext): Pick<GraphActivities, "storeHostPlan" | "exportHostGoal"> {
  const { store, read } = context;
  const contentOf = async (goal: string): Promise<PlainJsonObject> => JSON.parse(await read(goal)) as PlainJsonObject;
  /** What cannot be read any more is replaced as a whole: that a file was lost must not keep its host from a new one. */
  const exportedContent = async (goal: string | undefined): Promise<PlainJsonObject> => {
    if (goal === undefined) return {};
    return contentOf(goal).catch((error: unknown) => {
      if (isLostDocument(error)) return {};
      throw error;
    });
  };
  return {
    async storeHostPlan({ plan, actor, host, goal, follows }) {
      const present = await store.plan(plan);
      if (present !== undefined) return storedPlan(present.plan, { unreachable: 0 });
      const exported = (await exportedGoal(store, host))?.digest;
      const changes = goalChanges(await exportedContent(exported), await contentOf(goal));
      const [direction, policy] = ["export", "all-or-nothing"] as const;
      const approval = requirementOf(context.approvalPolicy, { direction, devices: [{ name: host, impact: [] }] });
      const header = planHeader({
        ...{ direction, policy, allowUnrelated: false, includeDrift: false, approval, sections: {} },
        ...{ proposal: goal, changes },
        scope: { kind: "host", host, ...(exported === undefined ? {} : { exported }) },
      });
      const record: PlanRecord = {
        ...{ plan, direction, policy, author: actor, proposal: goal, body: undefined, approval, follows },
        digest: await store.documents.put(headerDocument(header)),
        contents: await store.documents.put(canonicalText({ format: "tenure-plan-contents/1", sections: [] })),
        operations: changes.length,
      };
      const stored = storedPlan(record, { unreachable: 0 });
      await store.putPlan({ plan: record, state: stored.nothingToDo ? PlanState.applied : PlanState.waiting });
      return stored;
    },

    async exportHostGoal({ plan }) {
      const record = (await store.plan(plan))?.plan;
      const scope = record && (JSON.parse(await read(record.digest)) as PlanHeader).scope;
      if (record?.proposal === undefined || scope?.kind !== "host")
        throw new RefusedError(`plan ${plan} has no goal file for a host`, []);
      // A journal that was restored from a backup may know less than the workflow.
      const given = givenApprovals(await store.approvals(plan));
      if (stillNeeded(record.approval ?? { approvals: 1 }, given).approvals > 0)
        throw new RefusedError(`no approval of plan ${plan} is recorded; create the plan again`, []);
      const { host } = scope;
      const exported = await exportedGoal(store, host);
      // Also the answer to a repeat.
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
