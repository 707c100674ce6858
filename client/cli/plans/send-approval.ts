import type { ApprovePlanRequest } from "../../../contract/api/plans/requests.ts";
import type { DecisionAnswer } from "../../../contract/api/plans/views.ts";
import { isPersonalRefusal } from "../../../plan/approval/personal-refusals.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { ExitCode } from "../exit-code.ts";
import { followToRest, printChange } from "./follow-change.ts";
import { fetchDetail } from "./standing-plan.ts";

/** Approves, follows the change until it ends or waits, and prints its status. */
export async function approveChange(
  session: Session,
  id: string,
  request: ApprovePlanRequest,
  { wait }: { readonly wait: boolean },
): Promise<ExitCode> {
  const { notice, state, waitsFor } = await sendApproval(session, id, request);
  if (notice !== undefined) session.remark(notice);
  const code = await printChange(session, wait ? await followToRest(session, id) : await fetchDetail(session, id), id);
  // The approval of a pending change has counted, and another is needed.
  return state === PlanState.partial && waitsFor !== undefined ? ExitCode.ok : code;
}

/** If this person's approval does not count, the error says what they can do instead. */
async function sendApproval(session: Session, plan: string, body: ApprovePlanRequest): Promise<DecisionAnswer> {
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
