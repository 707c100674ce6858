/** Options and output of the commands that change desired state. */
import type { Option } from "commander";
import type { ChangeOptions } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import type { ProposalDocument } from "../../../contract/documents.ts";
import { ExitCode } from "../exit-code.ts";
import type { Session } from "../session.ts";
import { choice, noWait, option, optionGroup } from "../command.ts";
import { waitForSubmission } from "../wait.ts";
import { type PermissionFlags, permissionFlags, permissions } from "../plans/plan-options.ts";
import { presentPlan, printStarted } from "../plans/new-plan.ts";
import { findingText } from "../output/value-text.ts";

export interface ChangeFlags extends PermissionFlags {
  readonly preview?: true;
  readonly record?: true;
  readonly policy?: "all-or-nothing" | "per-device";
  readonly includeDrift?: true;
  readonly wait: boolean;
}

export interface RepairFlags {
  readonly repair?: true | readonly string[];
  readonly allTargets?: true;
}

export const repairOption = (): Option =>
  option("--repair [services...]", "also undo the overrides and known drift of all services, or of these");

export const repairFlags = (): readonly Option[] =>
  optionGroup("Repair", [repairOption(), option("--all-targets", "repair, and read every target to find its drift")]);

/** A request that names its services, by file or by name, leaves the choice to the server. */
export function repairOf({ repair, allTargets }: RepairFlags, namesServices: boolean): boolean | string[] | undefined {
  if (repair === undefined) return allTargets ?? (namesServices ? undefined : false);
  return repair === true || [...repair];
}

export const changeFlags = (defaultPolicy = "all-or-nothing"): readonly Option[] => [
  option("--preview", "show the change to desired state without creating a plan").conflicts("record"),
  ...optionGroup("Override", [option("--record", "change desired state now; a later plan updates the devices")]),
  choice("--policy <policy>", `transaction policy (default: ${defaultPolicy})`, ["all-or-nothing", "per-device"]),
  ...optionGroup("Repair", [option("--include-drift", "also correct drift on these devices")]),
  ...permissionFlags(),
  noWait(),
];

export async function changeOptions(flags: ChangeFlags): Promise<ChangeOptions> {
  return {
    mode: flags.preview === true ? "preview" : flags.record === true ? "record" : "plan",
    policy: flags.policy,
    includeDrift: flags.includeDrift === true ? "include" : "leave",
    ...(await permissions(flags)),
  };
}

/** Waits for a submission, and prints its plan or proposal. */
export async function followChange(
  session: Session,
  started: StartedSubmission,
  flags: ChangeFlags,
  { isLoad = false }: { readonly isLoad?: boolean } = {},
): Promise<ExitCode> {
  if (!flags.wait) return printStarted(session, started);
  const view = await waitForSubmission(session, started.submission);
  if (view.kind === "planned") {
    if (isLoad && view.plan.proposal !== undefined)
      warnOfSkipped(session, await fetchProposal(session, view.plan.proposal));
    return presentPlan(session, { submission: view.submission, ...view.plan }, flags);
  }
  const proposal = await fetchProposal(session, view.proposal);
  const isEmpty = flags.preview !== true && view.revision === undefined;
  if (isEmpty) warnOfSkipped(session, proposal);
  const { submission, revision, blockers, blockedBy } = view;
  const devices = revision === undefined ? [] : await session.api.call("GET /v1/devices");
  // Loaded here, so that commands which show no change start faster.
  const { proposalLines, followLines, nothingToDo } = await import("./proposal-text.ts");
  session.result({ submission, proposal: view.proposal, revision, blockers, blockedBy, content: proposal }, () => {
    if (isEmpty) return nothingToDo(proposal);
    const end =
      revision === undefined
        ? ["nothing was recorded"]
        : [`recorded as revision ${revision}`, ...followLines(proposal, devices)];
    return [...proposalLines(proposal, flags), ...(blockers ?? []).map((each) => `Warning: ${each}`), ...end];
  });
  return ExitCode.ok;
}

async function fetchProposal(session: Session, digest: string): Promise<ProposalDocument> {
  return JSON.parse(await session.api.text("GET /v1/documents/:digest", { params: { digest } })) as ProposalDocument;
}

/** Warns about the entries and lines that a load left out, unless the review names them. */
function warnOfSkipped(session: Session, { findings = [], notices = [] }: ProposalDocument): void {
  const reviewed = session.form === "text" ? notices : [];
  for (const each of findings) {
    const isSkipped = each.code === "volatile-entry" || each.code === "cli-text";
    if (isSkipped && !reviewed.some((notice) => notice.includes(each.message))) session.warn(findingText(each));
  }
}
