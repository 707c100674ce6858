/** Refuses a plan whose harm is known beforehand, until its request states the loss. */
import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import { FailureType } from "../../../../contract/failure.ts";
import type { ProposalDocument } from "../../../../contract/documents.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { UnstatedLoss } from "../../../../plan/filters/route-warnings.ts";
import { type Reason, fewReasons } from "../../../../plan/review/reason.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { commitOf } from "../../../base/stored/origins.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";

type Request = Pick<StorePlanRequest, "options" | "submission" | "follows">;

const SHOWN_PROBLEMS = 3;

/** A way back is never refused, and neither is a change that is approved already. */
function mustStateLosses({ options, submission, follows }: Request): boolean {
  const goesBack = submission?.kind === "revert" || submission?.kind === "rollback" || follows?.kind === "revert";
  return (
    !goesBack &&
    options.stateCheck !== "way-back" &&
    follows?.isAutomatic !== true &&
    options.late === undefined &&
    options.step === undefined
  );
}

/** Refuses no plan that undoes drift, completes a change that is committed, or restores a version. */
export async function refuseNewLosses(
  { read }: ServerContext,
  request: StorePlanRequest,
  losses: readonly UnstatedLoss[],
): Promise<void> {
  if (losses.length === 0 || request.proposal === undefined) return;
  const { restoredVersion } = await sharedDocument<ProposalDocument>(read, request.proposal);
  if (restoredVersion === undefined) refuseUnstatedLosses(request, losses);
}

/** Throws RefusedError, with one reason for each statement that is missing. */
export function refuseUnstatedLosses(request: Request, losses: readonly UnstatedLoss[]): void {
  if (losses.length === 0 || !mustStateLosses(request)) return;
  const problems = losses.slice(0, SHOWN_PROBLEMS).map(({ problem }) => problem);
  const more = losses.length > SHOWN_PROBLEMS ? ` (and ${String(losses.length - SHOWN_PROBLEMS)} more)` : "";
  const reasons = (["loss", "gain"] as const).flatMap((kind) =>
    statementsOf(losses, kind).map(
      (name): Reason => ({
        code: `unstated-${kind}`,
        subject: { kind: "value", name },
        message: losses.find((loss) => loss.statements.includes(name))?.problem ?? name,
      }),
    ),
  );
  throw new RefusedError(
    `${problems.join("; ")}${more}. Nothing was sent. If that is intended, ${howToState(request, losses)}`,
    [],
    FailureType.refused,
    { reasons: fewReasons(reasons) },
  );
}

function statementsOf(losses: readonly UnstatedLoss[], kind: "loss" | "gain"): readonly string[] {
  const own = losses.filter(({ isGain }) => (isGain ? "gain" : "loss") === kind);
  return [...new Set(own.flatMap(({ statements }) => statements))];
}

function howToState({ options, submission }: Request, losses: readonly UnstatedLoss[]): string {
  const needed = [
    { field: "expectLoss", flag: "--expect-loss", statements: statementsOf(losses, "loss") },
    { field: "expectGain", flag: "--expect-gain", statements: statementsOf(losses, "gain") },
  ].filter(({ statements }) => statements.length > 0);
  const fields = needed
    .map(({ field, statements }) => `${field}: ${JSON.stringify(statements).replaceAll(",", ", ")}`)
    .join(" and ");
  if (options.preview !== undefined) return `add to the step: ${fields}`;
  const flags = needed.flatMap(({ flag, statements }) => statements.map((each) => `${flag} ${each}`));
  const other = submission?.kind === "put" ? submission.statingCommand : undefined;
  const command = [other === undefined ? "repeat the command with" : `run: ${other}`, ...flags].join(" ");
  return commitOf(submission) === undefined
    ? command
    : `${command}, or add to the terms of the pull request: ${fields}`;
}
