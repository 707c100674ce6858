import {
  NO_FORGE,
  changedServiceText,
  originStateText,
  pullCommand,
  putAdvice,
} from "../../../plan/text/origin-text.ts";
import type { OriginShare, OriginStatus, UnappliedCommit } from "../../../contract/api/system/origins.ts";
import { type CommitLink, shortCommit } from "../../../contract/commit.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { counted, percentage } from "../../../plan/text/value-text.ts";
import { linesText } from "../output/terminal-text.ts";
import { timeText } from "../output/value-text.ts";

const SHOWN = 20;

export function originText(status: OriginStatus): string {
  const { origin, unapplied, changedServices, changedDefinitions, branch, unknown } = status;
  const details = [
    appliedText(status),
    ...abridged(unapplied.map(unappliedText)),
    ...abridged(changedServices.map((each) => `service ${each.name} ${changedServiceText(each)}`)),
    ...abridged(changedDefinitions.map((each) => `definition ${each.name} ${changedServiceText(each)}`)),
    ...pullLines(status),
    ...(status.share === undefined ? [] : [shareText(status.share)]),
    ...unknown.map((reason) => `unknown: ${reason}`),
    ...(branch === undefined ? [NO_FORGE] : []),
    ...(branch?.read === undefined
      ? []
      : [`branch ${branch.name} was at ${shortCommit(branch.head ?? "")} on ${timeText(branch.read)}`]),
  ];
  return linesText([`origin ${origin}: ${originStateText(status)}`, ...details.map((line) => `  ${line}`)]);
}

function pullLines({ origin, applied, notPulled, pulled }: OriginStatus): readonly string[] {
  const needsCommit = applied !== undefined;
  if (pulled !== undefined) return [`pulled, but not put. ${putAdvice(origin, { ...pulled, needsCommit })}`];
  return notPulled === undefined ? [] : [`not pulled from ${deviceRanges(notPulled.devices)} (${pullCommand(origin)})`];
}

function appliedText({ applied, lastPut }: OriginStatus): string {
  if (applied !== undefined)
    return `${applied.notMerged ? "applied, not merged" : "last applied"}: ${commitLabel(applied.commit)}, revision ${applied.revision}`;
  return lastPut === undefined ? "no commit was applied" : `last put without a commit, revision ${lastPut}`;
}

function shareText({ devices, uncounted, values, inFiles, lacking, incomplete }: OriginShare): string {
  if (uncounted > 0) return `share: not counted yet for ${uncounted} of ${counted(devices, "device")}`;
  const share = `its services state ${percentage(inFiles, values)} of ${counted(devices, "device")}`;
  if (lacking > 0) return `${share}; ${deviceRanges(incomplete)}: ${counted(lacking, "value")} in no file`;
  return inFiles === values ? share : `${share}; the rest is secret, default, unmanaged or in other services`;
}

function abridged(lines: readonly string[]): readonly string[] {
  return lines.length <= SHOWN
    ? lines
    : [...lines.slice(0, SHOWN), `and ${lines.length - SHOWN} more; --json shows all`];
}

function commitLabel({ id, pullRequest }: CommitLink, title = pullRequest?.title): string {
  return [shortCommit(id), pullRequest && `#${pullRequest.number}`, title && JSON.stringify(title)]
    .filter(Boolean)
    .join(" ");
}

function unappliedText({ commit, title, state, plan, job, devices }: UnappliedCommit): string {
  const where = devices === undefined ? "" : ` on ${deviceRanges(devices)}`;
  const command = plan === undefined ? job && `ci show ${job}` : `plan show ${plan}`;
  return `not applied${where}: ${commitLabel(commit, title)}: ${state.replace("-", " ")}${command === undefined ? "" : ` (tenure ${command})`}`;
}
