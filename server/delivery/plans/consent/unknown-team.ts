/** A team that the approval policy does not know is an error, because nobody could consent for it. */
import type { ApprovalPolicy } from "../../../../plan/approval/approval-policy.ts";
import { hasOwnerRules, membersOf } from "../../../../plan/approval/team-consent.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { teamOf } from "../../../../services/teams/touched-services.ts";
import { type CompiledSubmission, refusal } from "../../../inventory/compile-context.ts";
import type { Diagnostic } from "../../../../model/diagnostic.ts";

type TeamDiagnosticCode = "unknown-team";

interface Naming {
  readonly service: string;
  readonly team: string;
}

/** For the teams that the body gives to services. Without an `owners` rule a team is only a name. */
export function refuseUnknownTeams(
  { approvalPolicy: policy }: { readonly approvalPolicy: ApprovalPolicy },
  { proposal, state: { services: stored } }: CompiledSubmission,
): void {
  if (!hasOwnerRules(policy)) return;
  const errors = proposal.body.services.flatMap((write) => {
    const team = teamOf(write);
    if (team === undefined || team === teamOf(stored.get(write.name)) || membersOf(policy, team) !== undefined)
      return [];
    const remedy =
      "correct the team, or add the group to the file of approval.policy and run: tenure admin policy reload";
    return unknownTeam(policy, { service: write.name, team }, remedy);
  });
  if (errors.length > 0) throw refusal(errors);
}

export function unknownStoredTeam(policy: ApprovalPolicy, naming: Naming): Error {
  const remedy = `add the group ${naming.team} to the policy again, so that its members can approve a change of team, and run: tenure admin policy reload`;
  return refusal([unknownTeam(policy, naming, remedy)]);
}

function unknownTeam({ groups }: ApprovalPolicy, { service, team }: Naming, remedy: string): Diagnostic {
  const known = Object.keys(groups).sort();
  return {
    code: "unknown-team" satisfies TeamDiagnosticCode,
    severity: "error",
    message: `service ${service} has the team ${team}, which is not a group of the approval policy`,
    places: [],
    ...(known.length > 0 && { expected: `one of ${namesText(known)}` }),
    remedy,
  };
}
