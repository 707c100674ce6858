/** `tenure approve`: shows a change, asks, approves it and follows it. */
import type { Command } from "commander";
import type { PlanActions, PlanDetail } from "../../../contract/api/plans/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { CliError } from "../../cli-error.ts";
import { type CliRun, addCommand, argument, noWait, option } from "../command.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { isConfirmed, showPlan } from "./new-plan.ts";
import { type StartFlags, type WindowFlags, waitForDevices, windowFlags } from "./plan-options.ts";
import { approveChange } from "./send-approval.ts";
import { fetchDetail } from "./standing-plan.ts";

interface ApproveFlags extends WindowFlags, StartFlags {
  readonly digest?: string;
  readonly comment?: string;
  readonly hold?: true;
  readonly full?: true;
}

/** `tenure plan approve` is the same command. */
export function addApprove(parent: Command, cli: CliRun): void {
  const name = parent.name() === "plan" ? "tenure plan approve" : "tenure approve";
  addCommand<ApproveFlags>(parent, cli, {
    usage: "approve <change>",
    summary:
      "Show a change and ask for your approval. The last required approval applies it, now or in its window. " +
      "Exit code 4: it is no longer the same change. 5: it is pending on devices that are down.",
    examples: [`${name} p-abcdefgh`, `${name} p-abcdefgh --digest 3f0c..`, `${name} p-abcdefgh --at 'sat 22:00'`],
    options: [
      option("--digest <sha256>", "do not ask: approve the change with this digest, or its first 12 or more digits"),
      option("--comment <text>", "comment recorded with the approval"),
      ...windowFlags(),
      option("--hold", "approve without applying; start it later with `plan apply`").conflicts("at"),
      option("--full", "list every service, node and warning that is otherwise counted"),
      waitForDevices(),
      noWait(),
    ],
    run: ({ session, args, options }) => approve(session, argument(args, 0), options),
  });
}

async function approve(session: Session, id: string, flags: ApproveFlags): Promise<ExitCode> {
  const waiting = await waitingPlan(session, await fetchDetail(session, id));
  const digest = flags.digest ?? (await confirmedDigest(session, waiting, flags));
  if (digest === undefined) return ExitCode.failed;
  const { comment, at, until, waitForDevices: wait } = flags;
  const hold = flags.hold ? "hold" : "start";
  const request = { digest, comment, at, until, hold, waitForDevices: wait } as const;
  return approveChange(session, waiting.plan, request, flags);
}

/** The plan of the change that waits for a person. If there is none, its current plan, so that the server says why. */
async function waitingPlan(session: Session, named: PlanDetail): Promise<PlanDetail> {
  if (named.state === PlanState.waiting || named.change === undefined) return named;
  const { plans, plan: currentId } = named.change;
  const current = currentId === named.plan ? named : await fetchDetail(session, currentId);
  const step = current.procedure?.steps.find(({ state, plan }) => state === "waiting" && plan !== undefined)?.plan;
  const other = step ?? plans.filter(({ state }) => state === PlanState.waiting).at(-1)?.plan;
  return current.state === PlanState.waiting || other === undefined ? current : fetchDetail(session, other);
}

/** The digest of the plan that was shown. Undefined if the person declines. */
async function confirmedDigest(session: Session, plan: PlanDetail, flags: ApproveFlags): Promise<string | undefined> {
  refuseEarly(await session.api.call("GET /v1/plans/:plan/actions", { params: { plan: plan.plan } }), flags);
  if (session.terminal.ask === undefined || session.form === "json")
    throw new CliError({
      code: "usage",
      message: "without a terminal, tenure approve needs --digest",
      remedy: `read the change and its approval command: tenure plan show ${plan.plan}`,
    });
  await showPlan(session, plan, { full: flags.full, isAsking: true });
  if (await isConfirmed(session, "Approve this change?")) return plan.digest;
  session.remark(`Not approved. To reject it: tenure plan reject ${plan.plan} --comment REASON`);
  return undefined;
}

/** Nobody is asked for an approval that the server would refuse. */
function refuseEarly({ plan, approve: action, approvalAdvice, needsWindow }: PlanActions, flags: ApproveFlags): void {
  const statesTime = (flags.at ?? flags.until ?? flags.hold) !== undefined;
  const { allowed, code = "refused", reason = "" } = action;
  // A time that the approver gives can resolve these.
  const dependsOnTime = ["bad-window", "no-window", "held-change"].includes(code);
  if (!allowed && !(dependsOnTime && statesTime))
    throw new CliError({ code, message: reason, ...(approvalAdvice !== undefined && { remedy: approvalAdvice }) });
  if (needsWindow !== undefined && !statesTime)
    throw new CliError({ code: "bad-window", message: needsWindow, remedy: `tenure approve ${plan} --at TIME` });
}
