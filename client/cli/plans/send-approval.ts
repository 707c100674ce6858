import type { ApprovePlanRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import { isPersonalRefusal } from "../../../plan/approval/personal-refusals.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";

/** If this person's approval does not count, the error says what they can do instead. */
export async function sendApproval(session: Session, plan: string, body: ApprovePlanRequest): Promise<DecisionAnswer> {
  const params = { plan };
  try {
    return await session.api.call("POST /v1/plans/:plan/approve", { params, body });
  } catch (error) {
    if (!(error instanceof CliError) || !isPersonalRefusal(error.body.code)) throw error;
    const actions = await session.api.call("GET /v1/plans/:plan/actions", { params }).catch(() => undefined);
    if (actions?.approvalAdvice === undefined) throw error;
    throw new CliError({ ...error.body, remedy: actions.approvalAdvice }, error);
  }
}
