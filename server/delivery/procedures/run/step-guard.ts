/** The guard of a step's plan. It asks what an approval of the plan alone could not show. */
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { StepLink } from "../../../../plan/procedure/steps.ts";
import { undoneShare } from "../../../../plan/procedure/undone-share.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { PlannedChange } from "../../plans/pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { reviewedDigest, storedHeader } from "../../../base/stored/stored-procedure.ts";
import { type ProcedureRun, runOfStep } from "./procedure-run.ts";
import { devicesThatLost, devicesWithChange, namesOf, writtenPaths } from "./step-changes.ts";
import { reliedOn } from "./temporary-steps.ts";

export async function refuseUnsafeStep(store: GraphStore, { request }: PlannedChange): Promise<void> {
  const link = request.options.step;
  if (link === undefined) return;
  const run = await runOfStep(store, request.plan, link);
  if (run === undefined)
    throw new RefusedError(`procedure ${link.procedure} does not wait for plan ${request.plan}`, []);
  if (request.sections.every(({ operations }) => operations === 0))
    await refuseMissingChange(store, run, request, link);
  for (const view of await reliedOn(store, run, link)) {
    await refuseUndoneByPlan(store, run, view);
    await refuseDriftAt(store, view, request);
  }
}

/** An empty plan would count as applied without an approval. */
async function refuseMissingChange(
  store: GraphStore,
  { terms }: ProcedureRun,
  { submission, body }: StorePlanRequest,
  link: StepLink,
): Promise<void> {
  if (body !== undefined || !(await hasChange(store, reviewedDigest(terms, link) ?? ""))) return;
  const reverted = submission?.kind === "revert" ? await store.plan(submission.plan) : undefined;
  if (reverted === undefined) throw new RefusedError("another plan has made the reviewed change already", []);
  const names = await namesOf(store, await devicesWithChange(store, reverted));
  if (names.length === 0) return;
  throw new RefusedError(
    `desired state no longer has the change to revert, but ${namesText(names)} may. Run: tenure plan create --device ${names.join(" --device ")}`,
    [],
  );
}

async function hasChange(store: GraphStore, header: string): Promise<boolean> {
  const { revisionBody, sections } = await storedHeader(store, header);
  if (revisionBody !== undefined) return true;
  for (const digest of Object.values(sections))
    if ((await storedSection(store, digest)).operations.length > 0) return true;
  return false;
}

/** A change that was reviewed on a drained device must not reach one that carries traffic again. Nor must its way back. */
export async function refuseUndoneByPlan(store: GraphStore, run: ProcedureRun, temporary: PlanView): Promise<void> {
  const [name] = await namesOf(store, await devicesThatLost(store, run, temporary));
  if (name !== undefined) throw lostTemporary(name, temporary);
}

async function refuseDriftAt(store: GraphStore, temporary: PlanView, { sections }: StorePlanRequest): Promise<void> {
  for (const [device, paths] of await writtenPaths(store, temporary)) {
    const section = sections.find((each) => each.device === device)?.section;
    if (section === undefined) continue;
    const { name, findings } = await storedSection(store, section);
    const drifted = new Set(findings.flatMap((each) => (each.kind === "drift" ? each.path : [])));
    if (undoneShare(paths, drifted) !== "none") throw lostTemporary(name, temporary);
  }
}

export function lostTemporary(device: string, { plan }: PlanView): RefusedError {
  const problem = `${device} no longer has the change of plan ${plan.plan}, on which this step relies`;
  return new RefusedError(`${problem}. Make that change again, then continue`, []);
}
