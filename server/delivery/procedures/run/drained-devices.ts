/**
 * The preflight of a step reads only the devices that the step changes, and `--allow-unrelated` lets it pass an undrain.
 * So the other drained devices get a drift check just before the step's transaction.
 */
import type { List } from "../../../../contract/list.ts";
import type { DriftOutcome } from "../../../../contract/workflows/observation.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { visibleText } from "../../../../model/visible-text.ts";
import type { StepLink } from "../../../../plan/procedure/steps.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { undoneOutOfBand } from "../alerts/kept-changes.ts";
import { reviewedDigest, storedHeader } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, runOfStep } from "./procedure-run.ts";
import { namesOf, writtenDevices, writtenPaths } from "./step-changes.ts";
import { lostTemporary, refuseUndoneByPlan } from "./step-guard.ts";
import { reliedOn } from "./temporary-steps.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";

/** Their ids. */
export async function drainedDevicesToCheck(
  store: GraphStore,
  run: ProcedureRun,
  link: StepLink,
): Promise<readonly string[]> {
  const drained = await writtenDevices(store, await reliedOn(store, run, link));
  const reviewed = reviewedDigest(run.terms, link);
  if (drained.size === 0 || reviewed === undefined) return [...drained];
  const { allowUnrelated, sections } = await storedHeader(store, reviewed);
  for (const digest of allowUnrelated ? [] : Object.values(sections)) {
    const { device, operations } = await storedSection(store, digest);
    if (operations.length > 0) drained.delete(device);
  }
  return [...drained];
}

/** `checks` are the drift checks that were just made for the step's plan. */
export async function refuseUndrained(context: ServerContext, plan: string, checks: List<DriftOutcome>): Promise<void> {
  const { store } = context;
  const link = (await store.plan(plan))?.plan.step;
  const run = link && (await runOfStep(store, plan, link));
  if (link === undefined || run === undefined) throw new RefusedError(`no procedure waits for plan ${plan}`, []);
  const drains = await reliedOn(store, run, link);
  // A device is in sync again once its undrain is imported.
  for (const view of drains) await refuseUndoneByPlan(store, run, view);
  for (const check of await loadList(store, checks)) {
    if (check.kind === "in-sync") continue;
    const [name = ""] = await namesOf(store, [check.device]);
    if (check.kind === "failed") throw unknownDrain(name, check.message);
    for (const view of drains) {
      if (!(await writtenPaths(store, view)).has(check.device)) continue;
      const undone = await undoneOutOfBand(context, view, check.device);
      if (undone === "unknown") throw unknownDrain(name, "its configuration is not comparable with desired state");
      if (undone !== "none") throw lostTemporary(name, view);
    }
  }
}

function unknownDrain(device: string, cause: string): RefusedError {
  const problem = `this step relies on a temporary change of ${device}, which could not be read: ${cause}`;
  return new RefusedError(visibleText(problem), []);
}
