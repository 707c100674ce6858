/** The scope of a submission. Its devices are known only after compiling, which contacts none of them. */
import type { ProposalRequest, StorePlanRequest } from "../../../contract/activities/plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type ScopedRole, scopeFor } from "../../../model/scoped-roles.ts";
import type { Proposal } from "../../../services/ownership/propose.ts";
import { refusal } from "../../inventory/compile-context.ts";
import { witnessesOf } from "../plans/planning/target-checks.ts";
import { changeReach, deviceReach } from "./reach.ts";
import { rolesOfUser, scopeRefusal } from "./scope-refusal.ts";

type ScopeDiagnosticCode = "out-of-scope";

/** Undefined: no limit. Names in parentheses are Tenure's own; any other unknown name is a user who was just removed. */
export function submitterScope(store: GraphStore, actor: string): readonly ScopedRole[] | undefined {
  if (store.users.table.users.length === 0 || actor.startsWith("(")) return undefined;
  return scopeFor(rolesOfUser(store, actor) ?? { roles: [] }, ["operator"]);
}

export async function refuseOutOfScope(
  store: GraphStore,
  { submissionId, actor, scope }: ProposalRequest,
  { devices, body }: Proposal,
): Promise<void> {
  if (scope === undefined) return;
  const unreachable = devices.map((device) => ({ device }));
  const reason = await scopeRefusal(
    store,
    { actor, scope },
    await changeReach(store, { sections: [], unreachable, body }),
  );
  if (reason === undefined) return;
  await refuse(store, {
    actor,
    subject: submissionId,
    message: `the change is out of scope: ${reason}`,
    remedy: "limit the change to your devices and services, or ask an operator whose role covers all of it",
  });
}

/** Tenure logs in to a witness for the submitter, as it does for `tenure state`. */
export async function refuseWitnessesOutOfScope(
  store: GraphStore,
  { plan, actor, options, follows }: StorePlanRequest,
): Promise<void> {
  const witnesses = await witnessesOf(store, options.checks);
  if (witnesses.length === 0 || follows?.isAutomatic === true) return;
  const scope = submitterScope(store, actor);
  const reason = scope && (await scopeRefusal(store, { actor, scope }, deviceReach(witnesses.map(({ id }) => id))));
  if (reason === undefined) return;
  await refuse(store, {
    actor,
    subject: plan,
    message: `a witness is out of scope: ${reason}`,
    remedy: "name only your devices as witnesses, or ask an operator whose role covers them",
  });
}

async function refuse(
  store: GraphStore,
  { actor, subject, message, remedy }: Readonly<Record<"actor" | "subject" | "message" | "remedy", string>>,
): Promise<never> {
  await store.audit.record({
    action: "submission.compile",
    result: "refused",
    actor,
    subject,
    code: "forbidden",
    detail: message,
  });
  throw refusal([
    { code: "out-of-scope" satisfies ScopeDiagnosticCode, severity: "error", message, places: [], remedy },
  ]);
}
