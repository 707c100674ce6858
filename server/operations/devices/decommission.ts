/** Starts and applies the plan that takes devices out of their services and out of Tenure. */
import type { PlanControl } from "../../../contract/activities/plan.ts";
import type { DecommissionRequest } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import { type ChangeContext, startChange } from "../../delivery/changes/start-change.ts";
import { committedRevision } from "../../base/stored/stored-plan.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { checkBase } from "../../delivery/transactions/check-base.ts";
import { approvalRefusal } from "../../delivery/transactions/fence.ts";
import { releaseDevice } from "../../delivery/transactions/quarantine.ts";
import { findDevices } from "../../inventory/devices/find-device.ts";
import { lifecycleStaleness } from "../../inventory/devices/lifecycle/decommission-proposal.ts";
import { fewReasons, reasonMessages, reasonsLine } from "../../../plan/review/reason.ts";
import { presentBody } from "../../inventory/dialects/present-body.ts";
import { quarantineOf } from "../../inventory/transactions/quarantined.ts";

export async function submitDecommission(
  context: ChangeContext,
  { devices: names, ...label }: DecommissionRequest,
  actor: string,
): Promise<StartedSubmission> {
  const devices = (await findDevices(context.store, names)).map(({ id }) => id).sort();
  return startChange(context, { kind: "decommission", devices }, { change: { mode: "plan", ...label }, actor });
}

export function decommissionSteps(context: ServerContext): Pick<PlanControl, "decommissionDevices"> {
  const { store } = context;
  return {
    async decommissionDevices({ plan }) {
      const view = await store.plan(plan);
      const digest = view?.plan.body;
      const body = digest === undefined ? undefined : await presentBody(context, digest);
      if (view === undefined || body?.removedDevices === undefined)
        throw new RefusedError(`plan ${plan} decommissions no device`, []);
      // A repeat after the commit only finishes the work.
      if ((await committedRevision(store, view)) === undefined) {
        const refusal = await approvalRefusal(store, view.plan, context.timeZone);
        if (refusal?.code === "expired") return { kind: "expired", reason: refusal.message };
        if (refusal !== undefined) throw new RefusedError(refusal.message, []);
        const verdict = await checkBase(context, { ...view.plan, body: digest, devices: [], writes: [] });
        // Another delivery of this step may have committed it meanwhile.
        if (verdict.kind !== "valid" && (await committedRevision(store, view)) === undefined)
          return { kind: "stale", reason: verdict.reasons.join("; "), causes: verdict.causes };
      }
      try {
        const { revision } = await store.commitRevision({
          body,
          key: `plan/${plan}/revision`,
          actor: view.plan.author,
          cause: { kind: "change", plan },
          staleReasons: async () => reasonMessages(await lifecycleStaleness(store, body)),
        });
        for (const device of body.removedDevices)
          if ((await quarantineOf(store, device)) !== undefined)
            await releaseDevice(store, device, `decommissioned by plan ${plan} before it was resolved`);
        return { kind: "applied", revision };
      } catch (error) {
        if (!isStoreError(error, "stale-basis")) throw error;
        const causes = fewReasons([{ code: "stale", message: error.message }]);
        return { kind: "stale", reason: reasonsLine(causes), causes };
      }
    },
  };
}
