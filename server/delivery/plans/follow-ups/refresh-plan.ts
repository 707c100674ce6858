import type { PlanPermissions } from "../../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../../contract/api/common.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { storeList } from "../../../../graph/documents/stored-list.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { ownershipMode } from "../../changes/ownership-only.ts";
import { permissionsOf, startChange } from "../../changes/start-change.ts";
import { supersededText } from "../../commits/superseded.ts";
import type { Caller } from "../../../base/identity/caller.ts";
import { requireCredentialsRight } from "../../../base/identity/restricted-fields.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { conflict } from "../../../base/request-error.ts";
import { findPlan } from "../find-plan.ts";
import { readHeader, readSection } from "../../../base/stored/plan-document.ts";
import { planScope } from "../../../base/stored/plan-scope.ts";
import { driftSource, startPlan } from "../start-plan.ts";
import {
  type PlanContents,
  appliedDevices,
  committedRevision,
  planContents,
} from "../../../base/stored/stored-plan.ts";
import { storeShownEdit } from "./as-shown.ts";
import { sectionsInUse } from "../../../inventory/dialects/present-section.ts";
import type { DialectContext } from "../../../inventory/dialects/present-modules.ts";
import { switchesCredentials } from "../planning/next-credentials.ts";
import type { PlanLink, PlanOptions } from "../../../../contract/workflows.ts";
import { startLatePlan } from "./late-plan.ts";
import { stepRefusal } from "../../procedures/continue-procedure.ts";
import { followProcedure } from "../../procedures/start-procedure.ts";
import { type Refusal, refusal } from "../decisions/refusal.ts";
import { nextOccurrence, readWindow } from "../../changes/read-window.ts";
import { approvedWindow } from "../decisions/approved-window.ts";

/** Paths travel in workflow payloads. */
const MAX_PATHS = 200;

/** Plans the same request against the current state. */
export async function refreshPlan(
  context: RequestContext,
  plan: string,
  { asShown, ...permissions }: PlanPermissions & { readonly asShown?: boolean | undefined },
  { actor, caller }: { readonly actor: string; readonly caller: Caller },
): Promise<StartedSubmission> {
  const { store } = context;
  const view = await findPlan(store, plan);
  const refused = refreshRefusal(store, view);
  if (refused !== undefined) throw conflict(refused.code, refused.message, refused.remedy);
  const corrected = asShown === true ? await storeShownEdit(store, view) : undefined;
  const { digest } = view.plan;
  const follows = { kind: "refresh", plan } as const;
  const { scope, proposal, policy, window: requested } = await readHeader(store, digest);
  // A move edits the window that the change has now, whoever set it.
  const approved =
    (permissions.at ?? permissions.until) === undefined ? undefined : await approvedWindow(store, view.plan);
  const window = approved ?? (requested && nextOccurrence(requested, context.timeZone));
  if (scope.kind === "host" && proposal !== undefined) {
    const source = { kind: "host", host: scope.host, goal: proposal, devices: [] } as const;
    return startPlan(context, {
      actor,
      follows,
      source,
      options: {
        policy,
        includeDrift: "leave",
        unrelated: "refuse",
        window: readWindow(permissions, context.timeZone, window),
      },
    });
  }
  const contents = await planContents(store, view.plan);
  if (switchesCredentials(contents.options))
    requireCredentialsRight(caller, "refreshing a plan that switches credentials");
  const rollout =
    permissions.rollout === undefined
      ? contents.options.rollout
      : { ...contents.options.rollout, ...permissions.rollout };
  const options = {
    ...contents.options,
    ...permissionsOf({ ...contents.options, ...permissions, rollout, window }, context.timeZone),
  };
  if (options.late !== undefined) return startLatePlan(context, view, { ...options.late, actor, follows }, options);
  return planAgain(context, view, { options, actor, follows, corrected });
}

export function refreshRefusal(store: GraphStore, view: PlanView): Refusal | undefined {
  if (view.state === PlanState.applying || view.state === PlanState.applied)
    return refusal("wrong-state", `plan ${view.plan.plan} is ${view.state} and cannot be refreshed`);
  if (view.plan.step !== undefined) return { kind: "refused", ...stepRefusal(view) };
  const superseded = supersededText(store, view);
  return superseded === undefined ? undefined : refusal("superseded", superseded, "tenure plan list");
}

interface NewPlan {
  readonly options: PlanOptions;
  readonly actor: string;
  readonly follows: PlanLink;
  /** An edit that replaces the submitted one. */
  readonly corrected?: string | undefined;
}

export async function planAgain(
  context: RequestContext,
  view: PlanView,
  { options, actor, follows, corrected }: NewPlan,
): Promise<StartedSubmission> {
  const { store } = context;
  const { plan, direction, proposal } = view.plan;
  if (view.plan.isProcedure) return followProcedure(context, view, { options, actor, follows });
  const contents = await planContents(store, view.plan);
  if (direction === "change" && (await committedRevision(store, view)) === undefined) {
    const submission =
      corrected === undefined
        ? contents.submission
        : ({ ...contents.submission, kind: "edit", document: corrected } as const);
    if (submission !== undefined)
      return startChange(context, submission, { change: { ...options, mode: "plan" }, actor, follows });
    throw conflict(
      "wrong-state",
      `plan ${plan} was made by an earlier version of Tenure, which did not store the request`,
      "repeat the command that made it: tenure service put, service remove or rollback",
    );
  }
  if (ownershipMode(contents.submission) !== undefined)
    throw conflict("wrong-state", `plan ${plan} changed ownership only and is recorded; nothing is left to send`);
  // Desired state has the change already, or there was none: plan what the remaining devices lack.
  const devices = await remainingDevices(store, plan, contents);
  const paths = direction === "change" ? await touchedPaths(context, contents, devices) : contents.paths;
  return startPlan(context, {
    actor,
    follows,
    options: { ...options, completes: proposal ?? options.completes },
    source: driftSource(direction, await storeList(store, devices), paths),
  });
}

async function remainingDevices(store: GraphStore, plan: string, contents: PlanContents): Promise<readonly string[]> {
  const applied = await appliedDevices(store, plan);
  const managed = new Set((await store.devices()).map(({ id }) => id));
  const devices = planScope(contents)
    .map(({ device }) => device)
    .filter((id) => managed.has(id) && !applied.has(id));
  if (devices.length === 0) throw conflict("wrong-state", `plan ${plan} has no devices left to plan for`);
  return devices;
}

/** None, which means whole devices, unless one short list of paths is valid on all of them. */
async function touchedPaths(
  context: DialectContext,
  contents: PlanContents,
  devices: readonly string[],
): Promise<readonly string[]> {
  const sections = contents.sections.filter(({ device }) => devices.includes(device));
  if (sections.length < devices.length) return [];
  const [paths, moduleSets] = [new Set<string>(), new Set<string>()];
  for (const { section } of await sectionsInUse(context, sections)) {
    const { operations, moduleSet } = await readSection(context.store, section);
    moduleSets.add(moduleSet);
    for (const { path } of operations) paths.add(path);
  }
  return moduleSets.size === 1 && paths.size <= MAX_PATHS ? [...paths].sort() : [];
}
