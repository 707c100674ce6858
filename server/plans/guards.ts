/**
 * The guards: the rules that every change must pass, whichever command or integration made it.
 *
 * | Question       | Asked                                                                                   |
 * |----------------|-----------------------------------------------------------------------------------------|
 * | `admit`        | when a put, edit, removal, rollback, revert or accept is compiled, also for a preview   |
 * | `staleBecause` | when an open plan is shown; under the locks after an approval or retry; for `--record`  |
 * | `blockedBy`    | when a preview or an open plan is shown; in the preflight of each transaction           |
 */
import type { PutCommit } from "../../contract/commit.ts";
import type { Submission } from "../../contract/workflows.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { ScopedRole } from "../../model/scoped-roles.ts";
import type { RevisionBody } from "../../services/desired-state.ts";
import type { CompiledSubmission } from "../changes/compile-context.ts";
import { commitOf, commitStaleness, refuseDiverged } from "../commits/origins.ts";
import { complianceStaleness, unversionedInputs, withCompliance } from "../compliance/plan-gate.ts";
import { refuseOutOfScope } from "../identity/scopes/proposal-scope.ts";
import { valuesNowReserved, valuesNowTaken, withPoolBasis } from "../pools/pool-guard.ts";
import type { ServerContext } from "../server-context.ts";
import { type PlannedWrites, pausedReasons } from "../transactions/paused-writes.ts";
import { quarantineReasons } from "../transactions/quarantine.ts";
import { labelsDigest, raisedRequirement, variableRules } from "./consent/raised-requirement.ts";
import { refuseUnknownTeams } from "./consent/unknown-team.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";

type Reasons = Promise<readonly string[]>;

/** Absent for accepted drift, which is no submission. */
interface ChangeRequest {
  readonly submissionId: string;
  readonly submission: Submission;
  readonly actor: string;
  /** The submitter's roles, if they are limited to selectors. */
  readonly scope?: readonly ScopedRole[] | undefined;
}

interface PendingChange {
  /** The revision body, if it is still to be committed. */
  readonly body?: RevisionBody | undefined;
  readonly commit?: PutCommit | undefined;
  /** Absent for `--record`. `devices` are those still to be written. */
  readonly plan?: { readonly record: PlanRecord; readonly devices: readonly string[] };
  /** May reuse a result while desired state and the other inputs are unchanged. */
  readonly reuse: (compute: () => Reasons, otherInputs: () => Promise<string> | string) => Reasons;
}

interface PendingWrites {
  /** The devices of the transaction, also those without an operation. */
  readonly devices: readonly string[];
  readonly writes: readonly PlannedWrites[];
}

interface Guard {
  /** Throws Refused. Returns the change, with what the guard assumes added to its basis. */
  readonly admit?: (
    context: ServerContext,
    change: CompiledSubmission,
    request?: ChangeRequest,
  ) => Promise<CompiledSubmission>;
  /** Why the change must be planned again. */
  readonly staleBecause?: (context: GoalContext, change: PendingChange) => Reasons;
  /** Why the writes must wait, each with the command that lets them pass. */
  readonly blockedBy?: (store: GraphStore, pending: PendingWrites) => Reasons;
}

/** In the order in which they are asked. */
const GUARDS: Readonly<Record<string, Guard>> = {
  commits: {
    async admit({ store }, change, request) {
      await refuseDiverged(store, commitOf(request?.submission), change);
      return change;
    },
    staleBecause: ({ store }, { commit }) => commitStaleness(store, commit),
  },
  pools: {
    admit: withPoolBasis,
    async staleBecause({ store }, { body, reuse }) {
      const basis = body?.basis.pools;
      if (basis === undefined) return [];
      const taken = await reuse(
        () => valuesNowTaken(store, basis),
        () => "pools",
      );
      // A reservation ends without a revision, so that result is not reused.
      return taken.length > 0 ? taken : valuesNowReserved(store, basis);
    },
  },
  // Teams, and the other rules of the approval policy. What they require is fixed when the plan is stored.
  approvals: {
    admit({ approvalPolicy }, change) {
      refuseUnknownTeams(approvalPolicy, change.proposal.body, change.state.services);
      return Promise.resolve(change);
    },
    staleBecause: async (context, { plan, body, reuse }) =>
      plan === undefined || variableRules(context.approvalPolicy) === undefined
        ? []
        : reuse(
            () => raisedRequirement(context, { ...plan, body }),
            () => labelsDigest(context.store),
          ),
  },
  compliance: {
    admit: (context, change, request) => withCompliance(context, request?.submission, change),
    staleBecause: async (context, { body, reuse }) =>
      body === undefined
        ? []
        : reuse(
            () => complianceStaleness(context, body),
            () => unversionedInputs(context.store),
          ),
  },
  // Each decision on a plan checks the roles again, with `planScopeRefusal`.
  roles: {
    async admit({ store }, change, request) {
      if (request?.scope !== undefined)
        await refuseOutOfScope(store, { ...request, scope: request.scope }, change.proposal);
      return change;
    },
  },
  quarantine: { blockedBy: (store, { devices }) => quarantineReasons(store, devices) },
  pauses: { blockedBy: (store, { writes }) => pausedReasons(store, writes) },
};

export async function admit(
  context: ServerContext,
  compiled: CompiledSubmission,
  request?: ChangeRequest,
): Promise<CompiledSubmission> {
  let change = compiled;
  for (const guard of Object.values(GUARDS)) change = (await guard.admit?.(context, change, request)) ?? change;
  return change;
}

export function staleBecause(context: GoalContext, change: PendingChange): Reasons {
  return askAll((guard) => guard.staleBecause?.(context, change));
}

export function blockedBy(store: GraphStore, pending: PendingWrites): Reasons {
  return askAll((guard) => guard.blockedBy?.(store, pending));
}

async function askAll(ask: (guard: Guard) => Reasons | undefined): Reasons {
  let reasons: readonly string[] = [];
  for (const guard of Object.values(GUARDS)) reasons = reasons.concat((await ask(guard)) ?? []);
  return reasons;
}
