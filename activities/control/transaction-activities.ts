/** Control activities of a transaction. */
import type { GraphActivities } from "../../contract/activities.ts";
import { PlanState } from "../../contract/plan-state.ts";
import { assertedBody, movedBasis } from "../../graph/moved-basis.ts";
import { pausedReasons } from "../../graph/paused-writes.ts";
import type { GraphContext } from "./graph-context.ts";
import { movedGoals } from "./moved-goals.ts";
import { IMPORTED } from "./record-condition.ts";
import { contentsOf } from "./record-outcomes.ts";
import { fewReasons } from "../stale-reasons.ts";

export function createTransactionActivities(
  context: GraphContext,
): Pick<GraphActivities, "recordSettledPlan" | "checkBase"> {
  return {
    async recordSettledPlan({ plan, state, revision, reason }) {
      const view = await context.store.plan(plan);
      if (view?.state !== PlanState.applying) return;
      await context.store.recordPlanState({ plan, state, actor: undefined, comment: undefined, reason, revision });
    },

    async checkBase({ plan, digest, body, devices, writes }) {
      const view = await context.store.plan(plan);
      const reasons: string[] = [];
      if (view?.plan.digest !== digest) reasons.push(`plan ${plan} has another digest than the one approved`);
      const judged = body ?? (view && (await assertedBody(context.store, view.plan)));
      if (judged !== undefined) reasons.push(...(await movedBasis(context.store, judged)));
      if (view?.plan.direction === "enforce") {
        const { sections } = await contentsOf(context, view.plan.contents);
        reasons.push(
          ...(await movedGoals(
            context,
            sections.filter(({ device }) => devices.includes(device)),
          )),
        );
      }
      const records = await Promise.all(devices.map((id) => context.device(id)));
      for (const { id, name } of records) {
        const imported = await context.store.condition({ kind: "device", id }, IMPORTED);
        if (imported?.status !== "false") continue;
        reasons.push(
          `${name}: its last import failed, our copy may be older than the device; try: tenure import ${name}`,
        );
      }
      if (reasons.length > 0) return { kind: "stale", reasons: fewReasons(reasons) };
      if (view === undefined || writes.length === 0) return { kind: "valid" };
      const { sections } = await contentsOf(context, view.plan.contents);
      const written = sections.filter(({ device }) => writes.includes(device));
      const paused = await pausedReasons(context.store, written);
      return paused.length === 0 ? { kind: "valid" } : { kind: "paused", reasons: fewReasons(paused) };
    },
  };
}
