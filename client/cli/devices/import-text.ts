/** Terminal text of an import report. */
import type { Evidence } from "../../../services/desired-state.ts";
import type { ImportChange, ImportReport } from "../../../services/ownership/import-report.ts";
import { valueText } from "../output/value-text.ts";
import { itemChange } from "../../../plan/review/item-change.ts";
import { nestedDiff } from "../../../plan/review/nested-diff.ts";
import { type TextLine, diffText } from "../../../plan/review/review-text.ts";

const SHOWN_LINES = 40;

/** A preview shows `every-change`. A recorded import shows only deleted, contradicted and invalid nodes. */
export function importReportLines(
  name: string,
  report: ImportReport,
  shown: "every-change" | "unfit",
): readonly TextLine[] {
  const changes = shown === "every-change" ? report.changes : report.changes.filter(({ kind }) => kind === "unfit");
  const total =
    shown === "every-change" ? Object.values(report.totals).reduce((sum, each) => sum + each, 0) : report.totals.unfit;
  return [
    ...part(
      `${name}: ${shown === "every-change" ? "changes to desired state" : "nodes that are invalid under the new modules"}`,
      changeLines(changes.slice(0, SHOWN_LINES)),
      total,
      Math.min(changes.length, SHOWN_LINES),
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
      report.services
        .slice(0, SHOWN_LINES)
        .map(({ service, status, file }) => `  ${service} becomes ${status}${file === undefined ? "" : ` (${file})`}`),
      report.services.length,
    ),
  ];
}

function evidencePart(title: string, evidence: readonly Evidence[]): readonly TextLine[] {
  return part(title, evidence.slice(0, SHOWN_LINES).map(evidenceText), evidence.length);
}

/** `lines` show the first `shown` of `total` entries. */
function part(title: string, lines: readonly TextLine[], total: number, shown = lines.length): readonly TextLine[] {
  const more = total > shown ? [`  and ${String(total - shown)} more; --json gives the digest of the full report`] : [];
  return lines.length === 0 ? [] : [title, ...lines, ...more];
}

const REMARKS: Readonly<Partial<Record<ImportChange["kind"], string>>> = {
  retyped: "type changed",
  unfit: "invalid under the new modules",
};

function changeLines(changes: readonly ImportChange[]): readonly TextLine[] {
  return diffText(
    nestedDiff(
      changes.map((each) => ({ ...itemChange(each), ...(each.kind in REMARKS && { remark: REMARKS[each.kind] }) })),
    ),
  );
}

function evidenceText({ kind, path, expected, found, services }: Evidence): string {
  if (services.length === 0) return `  ${kind} ${path}${expected === undefined ? "" : `, was ${valueText(expected)}`}`;
  const required = expected === undefined ? "" : `, required ${valueText(expected)}`;
  const shown = kind === "contradicted" ? `, found ${valueText(found)}` : "";
  return `  ${kind} ${path}${required}${shown}: affects ${services.join(", ")}`;
}
