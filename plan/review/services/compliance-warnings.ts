/** A plan's compliance findings as sentences. Devices with the same finding share one. */
import type { ComplianceFinding, ComplianceFindings } from "../../documents/compliance-findings.ts";
import { counted } from "../../text/value-text.ts";
import { groupBy } from "../../../model/grouped.ts";
import type { SharedNote } from "../notes.ts";
import { pathWords } from "../path-words.ts";

export function complianceWarnings({ findings, more }: ComplianceFindings = { findings: [] }): readonly SharedNote[] {
  return [
    ...groupBy(findings, sentence).map((group) => ({
      names: [...new Set(group.map(({ device }) => device))],
      text: sentence(group[0]),
      topic: `findings of compliance rule ${group[0].rule}`,
    })),
    ...(more === undefined ? [] : [{ names: [], text: `${counted(more, "more violation")} of compliance rules.` }]),
  ];
}

export function verdictText({ rule, unknown }: Pick<ComplianceFinding, "rule" | "unknown">): string {
  return `${unknown ? "may violate" : "violates"} compliance rule ${rule}`;
}

function sentence(finding: ComplianceFinding): string {
  const { severity, path, message } = finding;
  const allowed = severity === "error" ? " (an error, allowed because this plan reverts a partial plan or a fix)" : "";
  const place = path === "/" ? "" : `${path.startsWith("/") ? pathWords(path) : path}: `;
  return `${verdictText(finding)}${allowed}: ${place}${message}`;
}
