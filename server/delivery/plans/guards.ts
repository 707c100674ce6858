/**
 * The guards: the rules that every change must pass, whichever command or integration made it.
 *
 * A rule that reads changeable state needs a stage that is asked again in preflight: `voidBecause`, `staleBecause`,
 * `deviceStaleBecause` or `blockedBy`. Nothing here catches an error, so a guard that cannot answer stops the change.
 */
import type { ProposalRequest } from "../../../contract/activities/plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import { commitOf, commitStaleness } from "../../base/stored/origins.ts";
import { refuseDiverged } from "../commits/diverged.ts";
import { refuseUncommitted } from "../commits/uncommitted-put.ts";
import { supersededReasons } from "../commits/superseded.ts";
import { complianceStaleness, unversionedInputs, withCompliance } from "../../intent/compliance/plan-gate.ts";
import { refuseOutOfScope, refuseWitnessesOutOfScope } from "../scopes/proposal-scope.ts";
import { refuseUnaccepted } from "../../inventory/policies/accepted-policies.ts";
import { poolStaleness, withPoolBasis } from "../../intent/pools/pool-guard.ts";
import { refusedBecause } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { pausedReasons, pausedRenames } from "../transactions/paused-writes.ts";
import { raisedRequirement, requirementInputs } from "./consent/raised-requirement.ts";
import { refuseUnknownTeams } from "./consent/unknown-team.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";
import { unreadableDefinitions } from "../../inventory/secrets/unreadable-definitions.ts";
import type { Reason } from "../../../plan/review/reason.ts";
import type {
  OpenedPlan,
  PendingChange,
  PendingWrites,
  PlannedChange,
  PreparedDocuments,
  PendingStart,
} from "./pending-change.ts";
import type { WriteKind } from "../../../contract/transaction-record.ts";
import type { OpenDevice } from "../../../graph/transactions/transaction-journal.ts";
import { refuseOperations } from "../changes/ownership-only.ts";
import { refuseUnpredictedPut } from "../changes/unpredicted-put.ts";
import { failedImport } from "../../inventory/devices/import/failed-import.ts";
import {
  lifecycleStaleness,
  refuseWhileApplied,
  removedReasons,
} from "../../inventory/devices/lifecycle/decommission-proposal.ts";
import { rekeyStaleness } from "../../inventory/secrets/last-rotation.ts";
import { refuseRetiredKeys } from "../../inventory/secrets/retired-keys.ts";
import { cliBlockers, untestedWrite } from "./planning/cli-refusals.ts";
import { refuseUnguardedManagement, refuseUnmatchedLines, refuseUnsafeTest } from "./planning/section-refusals.ts";
import { refuseUnusedChecks } from "./planning/target-checks.ts";
import { refuseUnsavablePlan } from "./planning/unsavable-devices.ts";
import { unusableProfiles } from "./planning/unusable-profiles.ts";
import { validationInputs, validationStaleness } from "./staleness/changed-validation.ts";
import { heldChanges, heldChangesOf } from "./holds/held-changes.ts";
import { refuseUnusableRules, unusableRules } from "../../inventory/policies/unusable-validation-rules.ts";
import { refuseIdleCanary } from "../transactions/rollout/rollout-terms.ts";
import { impactStaleness } from "./staleness/raised-impact.ts";
import { commandStaleness } from "./staleness/changed-commands.ts";
import { refuseIneffectiveRevert } from "./holds/contradicted-holds.ts";
import { refuseWithoutSpace, spaceReasons } from "../../inventory/disk/new-work.ts";
import { closedAtFence, closedInPreflight, closedAtStart } from "../calendars/calendar-guard.ts";
import { reservedReasons, reservedAtStart } from "../procedures/run/reservations.ts";
import { refuseUnsafeStep } from "../procedures/run/step-guard.ts";
import { sectionsInUse } from "../../inventory/dialects/present-section.ts";
import { refuseBrokenReferences } from "./planning/broken-references.ts";
import { refuseBrokenLinks } from "./planning/link-problems.ts";
import { refuseRouteLosses } from "./planning/route-warnings.ts";
import { writtenSections } from "../../base/stored/stored-plan.ts";
import { lapsedApprovals } from "./decisions/approver-standing.ts";
import { quarantineReasons } from "../../inventory/transactions/quarantined.ts";

type Reasons = Promise<readonly Reason[]>;

/** Accepted drift has no `request`. */
type Compiled<Answer> = (context: ServerContext, change: CompiledSubmission, request?: ProposalRequest) => Answer;

/** The stages, in the order in which a change passes them. Those named `refuse` throw Refused. */
interface Guard {
  /** Asked when a put, edit, removal, rollback, revert or accept is compiled, also for a preview. */
  readonly refuse?: Compiled<Promise<void> | void>;
  /** Adds what the guard assumes to the basis of the change. May throw Refused too. */
  readonly assume?: Compiled<Promise<CompiledSubmission>>;
  /** Asked before a plan or `--record` stores anything that it learned from these documents. */
  readonly refusePrepared?: (context: ServerContext, prepared: PreparedDocuments) => Promise<void> | void;
  /** Asked when the sections are planned, before the plan is stored. */
  readonly refusePlanned?: (context: ServerContext, planned: PlannedChange) => Promise<void> | void;
  /** Why a plan is stale in a way that leaves nothing else to judge. Asked when it is shown, and in preflight. */
  readonly voidBecause?: (context: GoalContext, plan: OpenedPlan) => Reasons;
  /** Why the change must be planned again. Asked when a plan is shown, in preflight, and for `--record`. */
  readonly staleBecause?: (context: GoalContext, change: PendingChange) => Reasons;
  /** A digest of what `staleBecause` reads besides desired state. With it, an answer can be reused. */
  readonly inputs?: (context: GoalContext) => Promise<string>;
  /** Why every plan for this device is stale. Asked when a preview or a plan is shown, and in preflight. */
  readonly deviceStaleBecause?: (store: GraphStore, device: string) => Reasons;
  /** Why the plan may not start. Only the gate asks, for every way to start. The code of a reason says whether it passes. */
  readonly stopsStart?: (context: GoalContext, start: PendingStart) => Reasons;
  /** Why the writes must wait, each with its remedy. Asked when a preview or a plan is shown, and in preflight. */
  readonly blockedBy?: (context: GoalContext, pending: PendingWrites) => Reasons;
  /** A plan that this guard blocks already is refused instead of stored. */
  readonly refusesPlan?: true;
  /** Asked by the fence before each write that precedes the decision. An undo is never asked about. */
  readonly stopsWrite?: (store: GraphStore, open: OpenDevice, write: WriteKind) => Reasons;
}

/** In the order in which they are asked. */
const GUARDS: Readonly<Record<string, Guard>> = {
  // A leader with other policies still continues the plans that were approved.
  policies: { refuse: refuseUnaccepted, refusePlanned: refuseUnaccepted },
  // No `stopsWrite`: a transaction that has passed preflight may use the reserve.
  diskSpace: {
    refuse: ({ store }) => refuseWithoutSpace(store),
    stopsStart: ({ store }, start) => Promise.resolve(waitsByItself(start) ? spaceReasons(store) : []),
    blockedBy: ({ store }) => Promise.resolve(spaceReasons(store)),
  },
  secretsKey: {
    refusePrepared: (context, prepared) => refuseRetiredKeys(context, prepared, prepared.anyDevice),
    voidBecause: ({ store }, { opened, anyDevice }) => rekeyStaleness(store, opened, anyDevice),
  },
  decommissioning: {
    refuse: ({ store }, { proposal }) => refuseWhileApplied(store, proposal.body.removedDevices ?? []),
    voidBecause: async ({ store }, { body }) => (body === undefined ? [] : lifecycleStaleness(store, body)),
    deviceStaleBecause: (store, device) => removedReasons(store, [device]),
  },
  imports: { deviceStaleBecause: failedImport },
  commits: {
    refuse: ({ store }, change, request) =>
      request?.submission.kind === "put" && request.submission.isUncommitted === true
        ? refuseUncommitted(store, change)
        : refuseDiverged(store, commitOf(request?.submission), change),
    staleBecause: ({ store }, { commit }) => commitStaleness(store, commit),
  },
  superseded: { staleBecause: ({ store }, { plan }) => supersededReasons(store, plan?.record.plan) },
  pools: {
    assume: withPoolBasis,
    staleBecause: (context, { body }) => poolStaleness(context, body?.basis.pools),
  },
  // Teams, and the other rules of the approval policy. `planRequirement` fixes what they need when a plan is stored.
  approvals: { refuse: refuseUnknownTeams, staleBecause: raisedRequirement, inputs: requirementInputs },
  approvers: {
    async staleBecause(context, { plan }) {
      const view = plan && (await context.store.plan(plan.record.plan));
      return view === undefined ? [] : lapsedApprovals(context, view);
    },
  },
  compliance: {
    assume: (context, change, request) => withCompliance(context, request?.submission, change),
    staleBecause: async (context, { body }) => (body === undefined ? [] : complianceStaleness(context, body)),
    inputs: unversionedInputs,
  },
  // Each decision on a plan checks the roles of the person who makes it, with `planScopeRefusal`.
  roles: {
    refuse: ({ store }, { proposal }, request) => request && refuseOutOfScope(store, request, proposal),
    refusePlanned: ({ store }, { request }) => refuseWitnessesOutOfScope(store, request),
  },
  definitions: { staleBecause: ({ store }, { body }) => unreadableDefinitions(store, body) },
  // Compiling and planning refuse by the validation policy where they compute their findings.
  validation: { staleBecause: validationStaleness, inputs: validationInputs },
  validationRules: {
    refuse: (context, { proposal }) => refuseUnusableRules(context, proposal.body.devices),
    blockedBy: (context, { writes }) => unusableRules(context, writes),
    refusesPlan: true,
  },
  // The checks of a late device's plan were given for the whole change.
  healthChecks: {
    refusePlanned: (context, { request }) => (request.options.late ? undefined : refuseUnusedChecks(context, request)),
  },
  links: { refusePlanned: refuseBrokenLinks },
  routeLosses: { refusePlanned: ({ store }, planned) => refuseRouteLosses(store, planned) },
  deviceTests: { refusePlanned: refuseUnsafeTest },
  unmatchedLines: { refuse: refuseUnpredictedPut, refusePlanned: (_, planned) => refuseUnmatchedLines(planned) },
  cliWrites: { blockedBy: cliBlockers, refusesPlan: true, stopsWrite: untestedWrite },
  cliCommands: { staleBecause: commandStaleness },
  ownershipOnly: {
    refusePlanned: (context, { request, sections, unread }) => refuseOperations(context, request, sections, unread),
  },
  saving: { refusePlanned: refuseUnsavablePlan },
  managementAccess: { refusePlanned: (_, planned) => refuseUnguardedManagement(planned) },
  references: { refusePlanned: refuseBrokenReferences },
  // The device worker refuses a new plan, with `requireSafetySettings`.
  profilePaths: { blockedBy: unusableProfiles },
  impact: { staleBecause: impactStaleness },
  canaries: { refusePlanned: ({ store }, { request }) => refuseIdleCanary(store, request) },
  holds: { refusePlanned: refuseIneffectiveRevert, stopsStart: heldChangesOf, blockedBy: heldChanges },
  calendars: {
    stopsStart: ({ store }, start) => closedAtStart(store, start),
    blockedBy: ({ store }, pending) => closedInPreflight(store, pending),
    stopsWrite: closedAtFence,
  },
  procedures: {
    refusePlanned: ({ store }, planned) => refuseUnsafeStep(store, planned),
    stopsStart: reservedAtStart,
    blockedBy: (context, { plan, writes }) =>
      reservedReasons(
        context,
        plan,
        writes.map(({ device }) => device),
      ),
  },
  quarantine: { blockedBy: ({ store }, { devices }) => quarantineReasons(store, devices) },
  pauses: {
    refuse: async ({ store }, { proposal }) => {
      const reasons = await pausedRenames(store, proposal.body);
      if (reasons.length > 0) throw refusedBecause(reasons, "cannot rename: ");
    },
    staleBecause: ({ store }, { body }) => pausedRenames(store, body),
    stopsStart: pausedAtStart,
    blockedBy: ({ store }, { writes }) => pausedReasons(store, writes),
    stopsWrite: (store, { progress }) => pausedReasons(store, [progress]),
  },
};

/** Any other start goes on to preflight, which aborts it or waits as `--wait-for-devices` asks. */
function waitsByItself({ trigger, isLasting, isDue }: PendingStart): boolean {
  return isLasting && isDue && (trigger === "approval" || trigger === "schedule");
}

/** In a per-device plan, a pause concerns only its device. */
async function pausedAtStart(context: GoalContext, start: PendingStart): Reasons {
  const { plan } = start.view;
  if (!waitsByItself(start) || plan.policy === "per-device") return [];
  return pausedReasons(context.store, await sectionsInUse(context, await writtenSections(context.store, plan)));
}

export const admit: Compiled<Promise<CompiledSubmission>> = async (context, compiled, request) => {
  let change = compiled;
  for (const { refuse, assume } of Object.values(GUARDS)) {
    await refuse?.(context, change, request);
    change = (await assume?.(context, change, request)) ?? change;
  }
  return change;
};

export async function admitPrepared(context: ServerContext, prepared: PreparedDocuments): Promise<void> {
  for (const guard of Object.values(GUARDS)) await guard.refusePrepared?.(context, prepared);
}

export async function admitPlanned(context: ServerContext, planned: PlannedChange): Promise<void> {
  const { request, sections } = planned;
  const pending: PendingWrites = {
    plan: request.plan,
    options: request.options,
    devices: sections.map(({ device }) => device),
    writes: sections.filter(({ operations }) => operations > 0),
  };
  for (const guard of Object.values(GUARDS)) {
    await guard.refusePlanned?.(context, planned);
    const reasons = guard.refusesPlan && guard.blockedBy ? await guard.blockedBy(context, pending) : [];
    if (reasons.length > 0) throw refusedBecause(reasons);
  }
}

export function voidBecause(context: GoalContext, plan: OpenedPlan): Reasons {
  return askAll((guard) => guard.voidBecause?.(context, plan));
}

/** `reuse` may give an earlier answer with the same key, while desired state is unchanged. */
export function staleBecause(
  context: GoalContext,
  change: PendingChange,
  reuse?: (ask: () => Reasons, key: string) => Reasons,
): Reasons {
  return askAll(async ({ staleBecause: ask, inputs }, name) =>
    ask && inputs && reuse ? reuse(() => ask(context, change), name + (await inputs(context))) : ask?.(context, change),
  );
}

export function deviceStaleBecause(store: GraphStore, device: string): Reasons {
  return askAll((guard) => guard.deviceStaleBecause?.(store, device));
}

export function startStoppedBy(context: GoalContext, start: PendingStart): Reasons {
  return askAll((guard) => guard.stopsStart?.(context, start));
}

export function blockedBy(context: GoalContext, pending: PendingWrites): Reasons {
  return askAll((guard) => guard.blockedBy?.(context, pending));
}

export function writeStoppedBy(store: GraphStore, open: OpenDevice, write: WriteKind): Reasons {
  return askAll((guard) => guard.stopsWrite?.(store, open, write));
}

async function askAll(
  ask: (guard: Guard, name: string) => Promise<readonly Reason[] | undefined> | undefined,
): Reasons {
  let reasons: readonly Reason[] = [];
  for (const [name, guard] of Object.entries(GUARDS)) reasons = reasons.concat((await ask(guard, name)) ?? []);
  return reasons;
}
