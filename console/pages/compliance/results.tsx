/** What the list of rules and the page of a rule share. */
import type { ReactNode } from "react";
import type { CallInput } from "../../../contract/api/client.ts";
import type { ComplianceCounts, ComplianceReport, DeviceResultView } from "../../../contract/api/compliance/views.ts";
import { Links } from "../../components/links.tsx";
import { type Fields, orUndefined, revisionQuery, useFilter } from "../../components/url-state.ts";

const COUNTS = [
  { result: "fail", field: "fail", tone: "bad" },
  { result: "unknown", field: "unknown", tone: "warn" },
  { result: "waived", field: "waived", tone: "warn" },
  { result: "pass", field: "pass", tone: "good" },
  { result: "not-applicable", field: "notApplicable", tone: "" },
] as const;

export const RESULTS: readonly string[] = COUNTS.map(({ result }) => result);

export function hasResult(counts: ComplianceCounts, wanted: string): boolean {
  return COUNTS.some(({ result, field }) => result === wanted && counts[field] > 0);
}

export function ResultBadge({ result }: { readonly result: string }): ReactNode {
  const tone = COUNTS.find((each) => each.result === result)?.tone ?? "";
  return <span className={`badge ${tone}`}>{result.replace("-", " ")}</span>;
}

export function ResultCounts({ counts }: { readonly counts: ComplianceCounts }): ReactNode {
  const present = COUNTS.filter(({ field }) => counts[field] > 0);
  if (present.length === 0) return <span className="badge">no devices checked</span>;
  return (
    <span className="row">
      {present.map(({ result, field, tone }) => (
        <span key={result} className={`badge ${tone}`}>
          {counts[field].toLocaleString("en")} {result.replace("-", " ")}
        </span>
      ))}
    </span>
  );
}

type Scope = Fields<"selector" | "at" | "running">;

/** What a report checks, from the URL. */
export function useScope(): Scope {
  const [[selector], [at], [running]] = [useFilter("selector"), useFilter("at"), useFilter("running")];
  return { selector, at, running };
}

/** A revision or time is one of desired state. */
export function isOfLastReads({ at, running }: Scope): boolean {
  return running !== "false" && at === "";
}

export function scopeQuery({ selector, at, running }: Scope): NonNullable<CallInput<"GET /v1/compliance">["query"]> {
  return { selector: orUndefined(selector), ...revisionQuery(at), running: running === "false" ? running : undefined };
}

interface DriftNoticeProps {
  readonly report: ComplianceReport;
  /** Limits the notice to the devices of one rule. */
  readonly results?: readonly DeviceResultView[];
}

export function DriftNotice({ report, results }: DriftNoticeProps): ReactNode {
  const checked = results && new Set(results.map(({ device }) => device));
  const isShown = (name: string): boolean => checked?.has(name) ?? true;
  const [drifted, unverified] = [report.drifted.filter(isShown), (report.unverified ?? []).filter(isShown)];
  if (drifted.length + unverified.length === 0 && report.timeDoubt === undefined) return null;
  return (
    <div className="notice warn">
      <strong>These results describe desired state</strong>
      {report.timeDoubt !== undefined && <p>{report.timeDoubt}</p>}
      {drifted.length > 0 && (
        <p>
          The running configuration differs on <Links to="devices" names={drifted} most={2} />.
        </p>
      )}
      {unverified.length > 0 && (
        <p>
          Not checked for drift: <Links to="devices" names={unverified} most={2} />.
        </p>
      )}
    </div>
  );
}
