/** Terminal text of an import report. */
import type { Evidence } from "../../../services/desired-state.ts";
import type { ImportChange, ImportReport } from "../../../services/ownership/import-report.ts";
import { itemText, valueText } from "../output/value-text.ts";

const SHOWN_LINES = 40;

/** A preview shows `every-change`. A recorded import shows only deleted, contradicted and invalid nodes. */
export function importReportLines(
  name: string,
  report: ImportReport,
  shown: "every-change" | "unfit",
): readonly string[] {
  const changes = shown === "every-change" ? report.changes : report.changes.filter(({ kind }) => kind === "unfit");
  const total =
    shown === "every-change" ? Object.values(report.totals).reduce((sum, each) => sum + each, 0) : report.totals.unfit;
  return [
    ...part(
      `${name}: ${shown === "every-change" ? "changes to desired state" : "nodes that are invalid under the new modules"}`,
      changes.map(changeText),
      total,
    ),
    ...evidencePart(
      `${name}: unmet service requirements`,
      report.evidence.filter(({ services }) => services.length > 0),
    ),
    ...evidencePart(
      `${name}: deleted nodes that no service requires`,
      report.evidence.filter(({ services }) => services.length === 0),
    ),
    ...part(
      `${name}: services`,
      report.services.map(
        ({ service, status, file }) => `${service} becomes ${status}${file === undefined ? "" : ` (${file})`}`,
      ),
      report.services.length,
    ),
  ];
}

function evidencePart(title: string, evidence: readonly Evidence[]): readonly string[] {
  return part(title, evidence.map(evidenceText), evidence.length);
}

function part(title: string, lines: readonly string[], total: number): readonly string[] {
  if (lines.length === 0) return [];
  const more = total - Math.min(lines.length, SHOWN_LINES);
  return [
    title,
    ...lines.slice(0, SHOWN_LINES).map((line) => `  ${line}`),
    ...(more > 0 ? [`  and ${String(more)} more; --json gives the digest of the full report`] : []),
  ];
}

function changeText({ kind, path, before, after }: ImportChange): string {
  switch (kind) {
    case "added":
      return `+ ${path}: ${itemText(after)}`;
    case "changed":
      return `~ ${path}: ${itemText(before)} -> ${itemText(after)}`;
    case "removed":
      return `- ${path}: was ${itemText(before)}`;
    case "retyped":
      return `= ${path}: ${itemText(after)}, type changed`;
    case "unfit":
      return `! ${path}: was ${itemText(before)}, invalid under the new modules`;
  }
}

function evidenceText({ kind, path, expected, found, services }: Evidence): string {
  if (services.length === 0) return `${kind} ${path}${expected === undefined ? "" : `, was ${valueText(expected)}`}`;
  const required = expected === undefined ? "" : `, required ${valueText(expected)}`;
  const shown = kind === "contradicted" ? `, found ${valueText(found)}` : "";
  return `${kind} ${path}${required}${shown}: affects ${services.join(", ")}`;
}
