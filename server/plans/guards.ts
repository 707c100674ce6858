/**
 * The guards: the rules that every change must pass, whichever command or integration made it.
 *
 * - `refuse` and `assume` are asked when a put, edit, removal, rollback, revert or accept is compiled, also for a preview.
 * - `staleBecause` is asked when an open plan is shown, under the locks after an approval or a retry, and for `--record`.
 * - `blockedBy` is asked when a preview or an open plan is shown, and in the preflight of each transaction.
 */
import type { ProposalRequest } from "../../contract/activities/plan.ts";
import type { PutCommit } from "../../contract/commit.ts";
import type { PlanRecord } from "../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import type { RevisionBody } from "../../services/desired-state.ts";
import type { CompiledSubmission } from "../changes/compile-context.ts";
import { commitOf, commitStaleness, refuseDiverged } from "../commits/origins.ts";
import { supersededReasons } from "../commits/superseded.ts";
import { complianceStaleness, unversionedInputs, withCompliance } from "../compliance/plan-gate.ts";
import { refuseOutOfScope } from "../identity/scopes/proposal-scope.ts";
import { refuseUnaccepted } from "../policies/accepted-policies.ts";
import { poolStaleness, withPoolBasis } from "../pools/pool-guard.ts";
import { RefusedError } from "../refused-error.ts";
import type { ServerContext } from "../server-context.ts";
import { type PlannedWrites, pausedReasons, pausedRenames } from "../transactions/paused-writes.ts";
import { quarantineReasons } from "../transactions/quarantine.ts";
import { raisedRequirement, requirementInputs } from "./consent/raised-requirement.ts";
import { refuseUnknownTeams } from "./consent/unknown-team.ts";
import type { GoalContext } from "./staleness/changed-goals.ts";
import { unreadableDefinitions } from "../secrets/unreadable-definitions.ts";

type Reasons = Promise<readonly string[]>;

interface PendingChange {
  /** The revision body, if it is still to be committed. */
  readonly body?: RevisionBody | undefined;
  readonly commit?: PutCommit | undefined;
  /** Absent for `--record`. `devices` are those still to be written. */
  readonly plan?: { readonly record: PlanRecord; readonly devices: readonly string[] };
}

interface PendingWrites {
  /** The devices of the transaction, also those without an operation. */
  readonly devices: readonly string[];
  readonly writes: readonly PlannedWrites[];
}

/** Accepted drift has no `request`. */
type Compiled<Answer> = (context: ServerContext, change: CompiledSubmission, request?: ProposalRequest) => Answer;

interface Guard {
  /** Throws Refused. */
  readonly refuse?: Compiled<Promise<void> | void>;
  /** Adds what the guard assumes to the basis of the change. May throw Refused too. */
  readonly assume?: Compiled<Promise<CompiledSubmission>>;
  /** Why the change must be planned again. */
  readonly staleBecause?: (context: GoalContext, change: PendingChange) => Reasons;
  /** A digest of what `staleBecause` reads besides desired state. With it, an answer can be reused. */
  readonly inputs?: (context: GoalContext) => Promise<string>;
  /** Why the writes must wait, each with the command that lets them pass. */
  readonly blockedBy?: (store: GraphStore, pending: PendingWrites) => Reasons;
}

/** In the order in which they are asked. */
const GUARDS: Readonly<Record<string, Guard>> = {
  policies: { refuse: refuseUnaccepted },
  commits: {
    refuse: ({ store }, change, request) => refuseDiverged(store, commitOf(request?.submission), change),
    staleBecause: ({ store }, { commit }) => commitStaleness(store, commit),
  },
  superseded: { staleBecause: ({ store }, { plan }) => supersededReasons(store, plan?.record.plan) },
  pools: {
    assume: withPoolBasis,
    staleBecause: (context, { body }) => poolStaleness(context, body?.basis.pools),
  },
  // Teams, and the other rules of the approval policy. `planRequirement` fixes what they need when a plan is stored.
  approvals: { refuse: refuseUnknownTeams, staleBecause: raisedRequirement, inputs: requirementInputs },
  compliance: {
    assume: (context, change, request) => withCompliance(context, request?.submission, change),
    staleBecause: async (context, { body }) => (body === undefined ? [] : complianceStaleness(context, body)),
    inputs: unversionedInputs,
  },
  // Each decision on a plan checks the roles of the person who makes it, with `planScopeRefusal`.
  roles: { refuse: ({ store }, { proposal }, request) => request && refuseOutOfScope(store, request, proposal) },
  definitions: { staleBecause: ({ store }, { body }) => unreadableDefinitions(store, body) },
  quarantine: { blockedBy: (store, { devices }) => quarantineReasons(store, devices) },
  pauses: {
    refuse: async ({ store }, { proposal }) => {
      const reasons = await pausedRenames(store, proposal.body);
      if (reasons.length > 0) throw new RefusedError(`cannot rename: ${reasons.join("; ")}`, []);
    },
    staleBecause: ({ store }, { body }) => pausedRenames(store, body),
    blockedBy: (store, { writes }) => pausedReasons(store, writes),
  },
};

export const admit: Compiled<Promise<CompiledSubmission>> = async (context, compiled, request) => {
  let change = compiled;
  for (const { refuse, assume } of Object.values(GUARDS)) {
    await refuse?.(context, change, request);
    change = (await assume?.(context, change, request)) ?? change;
  }
  return change;
};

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

export function blockedBy(store: GraphStore, pending: PendingWrites): Reasons {
  return askAll((guard) => guard.blockedBy?.(store, pending));
}

async function askAll(
  ask: (guard: Guard, name: string) => Promise<readonly string[] | undefined> | undefined,
): Reasons {
  let reasons: readonly string[] = [];
  for (const [name, guard] of Object.entries(GUARDS)) reasons = reasons.concat((await ask(guard, name)) ?? []);
  return reasons;
}
