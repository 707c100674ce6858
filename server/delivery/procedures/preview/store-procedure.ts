/** Joins the previews of a procedure into one plan. */
import type { StoredPlan } from "../../../../contract/activities/plan.ts";
import type { PreviewedStep, ProcedureActivities } from "../../../../contract/activities/procedure.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import type { RequestedRound, RequestedStep } from "../../../../contract/procedure.ts";
import { loadList } from "../../../../graph/documents/stored-list.ts";
import { canonicalText } from "../../../../graph/documents/typed-documents.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import { grouped } from "../../../../model/grouped.ts";
import { jointRequirement } from "../../../../plan/approval/joint-requirement.ts";
import { type PlanHeader, headerDocument, planHeader } from "../../../../plan/documents/plan-document.ts";
import type { ProcedureTerms, Round, Step } from "../../../../plan/documents/procedure-terms.ts";
import { isTemporary, revertOf, stepText } from "../../../../plan/procedure/steps.ts";
import { refuseWithoutSpace } from "../../../inventory/disk/new-work.ts";
import { openPlan } from "../../plans/lifecycle/open-plan.ts";
import { planForWorkflow } from "../../plans/plan-for-workflow.ts";
import { procedureRouteContents, refuseProcedureLosses } from "../../plans/planning/route-warnings.ts";
import type { PlanContents } from "../../../base/stored/stored-plan.ts";
import { refuseUnsavable } from "../../plans/planning/unsavable-devices.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { storedHeader, storedRequest } from "../../../base/stored/stored-procedure.ts";
import { checkTerms } from "./check-terms.ts";
import { type Preview, readPreview } from "./preview-chain.ts";

type StoreRequest = Parameters<ProcedureActivities["storeProcedure"]>[0];
type Previewed = Pick<StoreRequest, "request" | "steps">;

interface LoadedStep extends Omit<PreviewedStep, "forward" | "back"> {
  readonly forward: Preview;
  readonly back: Preview | undefined;
}

export async function storeProcedure(context: ServerContext, submitted: StoreRequest): Promise<StoredPlan> {
  const { store } = context;
  // A repeat gets the stored plan.
  const plan = (await store.plan(submitted.plan))?.plan ?? (await procedureRecord(context, submitted));
  await openPlan(store, plan, PlanState.waiting);
  return planForWorkflow(context, plan, { unreachable: 0 });
}

/** Stores only the header, and returns its digest. */
export async function draftProcedure(
  context: ServerContext,
  previewed: Previewed,
): Promise<{ readonly header: string } & Pick<PlanContents, "routeWarnings">> {
  const { store } = context;
  const steps = await loadSteps(context, previewed);
  const terms = await procedureTerms(context, previewed.request, steps);
  const header = await store.documents.put(headerDocument(await procedureHeader(context, terms, steps)));
  return { header, ...(await procedureRouteContents(store, terms, steps)) };
}

async function procedureRecord(context: ServerContext, submitted: StoreRequest): Promise<PlanRecord> {
  const { store } = context;
  const { plan, actor, options, follows } = submitted;
  refuseWithoutSpace(store);
  const steps = await loadSteps(context, submitted);
  const terms = await procedureTerms(context, submitted.request, steps);
  refuseDrainedPartner(terms, steps);
  await refuseUnsavable(context, { follows, sections: steps.flatMap(({ forward }) => forward.sections) });
  await refuseProcedureLosses(store, submitted, terms, steps);
  const header = {
    ...(await procedureHeader(context, terms, steps)),
    ...(options.window && { window: options.window }),
  };
  const sections = steps.flatMap(({ round, index, forward }) => {
    const marks = isTemporary(terms.rounds[round]?.steps ?? [], index) ? ({ isTemporary: true } as const) : {};
    return forward.sections.map((section) => ({ ...section, ...marks }));
  });
  const contents: PlanContents = {
    format: "tenure-plan-contents/1",
    sections,
    unreachable: [],
    paths: [],
    options,
    request: submitted.request,
    ...(await procedureRouteContents(store, terms, steps)),
  };
  return {
    plan,
    digest: await store.documents.put(headerDocument(header)),
    direction: "change",
    policy: "all-or-nothing",
    author: actor,
    proposal: undefined,
    body: undefined,
    contents: await store.documents.put(canonicalText(contents)),
    operations: sections.reduce((sum, { operations }) => sum + operations, 0),
    approval: header.approval,
    follows: follows?.plan,
    followsAs: follows?.kind,
    isAutomatic: follows?.isAutomatic,
    isProcedure: true,
  };
}

/** A device that is drained already would stay so, while the next one is drained too. */
function refuseDrainedPartner({ rounds }: ProcedureTerms, steps: readonly LoadedStep[]): void {
  if (rounds.length < 2) return;
  for (const { round, index, forward } of steps) {
    const { steps: own = [], device } = rounds[round] ?? {};
    const step = own[index];
    if (step === undefined || forward.plan.operations > 0 || revertOf(own, index) === undefined) continue;
    const problem = `${stepText(index, step, device)} changes nothing, so the step that reverts it would change nothing either`;
    throw new RefusedError(`${problem}. If the device is drained already, end that drain first`, []);
  }
}

async function loadSteps(context: ServerContext, { steps }: Previewed): Promise<readonly LoadedStep[]> {
  const loaded: LoadedStep[] = [];
  for (const step of await loadList(context.store, steps)) {
    const back = step.back === undefined ? undefined : await readPreview(context, step.back);
    loaded.push({ ...step, forward: await readPreview(context, step.forward), back });
  }
  if (loaded.every(({ forward }) => forward.plan.operations === 0 && forward.body === undefined))
    throw new RefusedError("no step of the procedure changes anything, so no plan was made", []);
  return loaded;
}

/** A drain and its revert cancel out, so it needs all that any step or way back needs. */
async function procedureHeader(
  { store }: ServerContext,
  procedure: ProcedureTerms,
  steps: readonly LoadedStep[],
): Promise<PlanHeader> {
  const headers: PlanHeader[] = [];
  for (const { plan } of steps.flatMap(({ forward, back }) => (back === undefined ? [forward] : [forward, back])))
    headers.push(await storedHeader(store, plan.digest));
  const [first, ...others] = headers;
  if (first === undefined) throw new RangeError("a procedure has no previews");
  const { direction, policy, scope, allowUnrelated, includeDrift } = first;
  const common = { direction, policy, scope, allowUnrelated, includeDrift };
  return planHeader({ ...common, ...jointRequirement(first, others), sections: {}, procedure });
}

async function procedureTerms(
  context: ServerContext,
  digest: string,
  steps: readonly LoadedStep[],
): Promise<ProcedureTerms> {
  const { name, onFailure, revertSeconds, rounds: requested } = await storedRequest(context.store, digest);
  const byRound = grouped(steps, ({ round }) => String(round));
  const rounds: Round[] = [];
  for (const [index, round] of requested.entries())
    rounds.push(await roundTerms(context, round, byRound.get(String(index)) ?? []));
  return { name, onFailure, revertSeconds, rounds };
}

async function roundTerms(
  context: ServerContext,
  round: RequestedRound,
  previews: readonly LoadedStep[],
): Promise<Round> {
  const { device, baseline } = round;
  // Only the devices of an inherited baseline can be compared with it.
  const reads = baseline && (await loadList(context.store, baseline));
  const changed = previews.flatMap(({ forward }) => forward.sections).map((each) => each.device);
  const devices = { changed, compared: reads?.map((each) => each.device) ?? changed };
  const steps: Step[] = [];
  for (const [index, step] of round.steps.entries()) {
    const preview = previews.find((each) => each.index === index);
    if (preview !== undefined) steps.push(changeTerms(step, preview));
    else steps.push(step.kind === "check" ? await checkTerms(context, step, round, devices) : pauseTerms(step));
  }
  return { ...(device !== undefined && { device }), steps };
}

function changeTerms(step: RequestedStep, { forward, back, noWayBack }: LoadedStep): Step {
  return {
    kind: "change",
    label: step.label,
    plan: forward.plan.digest,
    ...(back && { back: back.plan.digest }),
    ...(noWayBack !== undefined && { noWayBack }),
    ...(step.kind === "revert" && { reverts: step.reverts }),
    ...(step.kind === "change" && step.revertsPlan !== undefined && { revertsPlan: step.revertsPlan }),
  };
}

function pauseTerms(step: RequestedStep): Step {
  const { kind, label } = step;
  if (kind === "wait") return { kind, label, seconds: step.seconds };
  if (kind === "confirm") return { kind, label, text: step.text };
  throw new RangeError(`step ${label} has no preview`);
}
