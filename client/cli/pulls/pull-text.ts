/** The output of `tenure pull` and `tenure load --into`. */
import { join } from "node:path";
import type { PulledFiles } from "../../../contract/api/pulls/routes.ts";
import { grouped } from "../../../model/grouped.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import type { TextLine } from "../../../plan/review/review-text.ts";
import { putAdvice } from "../../../plan/text/origin-text.ts";
import { counted, namesText } from "../../../plan/text/value-text.ts";
import { isLacking, lackingValues } from "../../../services/discovery/lacking-values.ts";
import { withoutModules } from "../../../services/discovery/omitted-comment.ts";

export interface PullReport extends Omit<PulledFiles, "files"> {
  readonly directory: string;
  readonly files: readonly Omit<PulledFiles["files"][number], "text">[];
  readonly isWritten: boolean;
  /** The devices whose running configuration differed from desired state at the last read. */
  readonly drifted: readonly string[];
}

const SIGNS = { added: "+", changed: "~", deleted: "-" } as const;

export function fileLines({ directory, files }: PullReport): readonly TextLine[] {
  return files.flatMap(({ path, documents }) => [
    { style: "heading", text: join(directory, path) },
    ...documents.map(({ name, change }) => `  ${SIGNS[change]} ${name}`),
  ]);
}

export function notPulledLines({ directory, notPulled }: PullReport): readonly string[] {
  return notPulled.map(({ reason, subject, file, message }) => {
    const place = file === undefined ? "" : ` (${join(directory, file)})`;
    return `${reason === "conflict" ? "conflict in " : ""}${subject}${place}: ${message}`;
  });
}

export function pullLines(report: PullReport): readonly TextLine[] {
  const notPulled = notPulledLines(report).map((line) => `  ${line}`);
  const sections: readonly (readonly TextLine[])[] = [
    fileLines(report),
    notPulled.length === 0 ? [] : [{ style: "heading", text: "Not pulled" }, ...notPulled],
    [...gapLines(report), summary(report)],
  ];
  return sections.filter(({ length }) => length > 0).flatMap((lines, at) => (at === 0 ? lines : ["", ...lines]));
}

function gapLines({ rest, otherServices, drifted }: PullReport): readonly string[] {
  const nodes = rest.flatMap(({ device, nodes: all }) => all.map((each) => ({ ...each, device })));
  const statable = nodes.filter(isLacking);
  const lines = [...grouped(statable, ({ device }) => device)].map(([device, own]) => {
    const values = lackingValues(own);
    return `The files would not rebuild ${counted(values, "value")} of ${device}, such as ${withoutModules(own[0]?.path ?? "")}.`;
  });
  if (otherServices.length > 0) lines.push(`Services without a directory are not pulled: ${namesText(otherServices)}.`);
  if (drifted.length > 0)
    lines.push(
      `Drift is pulled only after you accept it: ${deviceRanges(drifted)}. Run: tenure drift ${drifted[0] ?? ""}`,
    );
  return lines;
}

function summary(report: PullReport): string {
  const { files, notPulled, revision, isWritten } = report;
  if (files.length === 0)
    return notPulled.length === 0 ? `Nothing to pull at revision ${revision}.` : "No file was changed.";
  const count = counted(files.length, "file");
  return isWritten ? `Changed ${count}. ${nextStep(report)}` : `A pull would change ${count}.`;
}

export function nextStep({ directory, origin, files, needsCommit = false }: PullReport): string {
  const hasDeletion = files.some(({ documents }) => documents.some(({ change }) => change === "deleted"));
  return putAdvice(origin, { hasDeletion, needsCommit }, directory);
}
