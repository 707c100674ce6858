/** The scope reports of import and drift outcomes. */
import type { ScopeDocument } from "../../../contract/documents.ts";
import type { ScopeSummary } from "../../../contract/workflows/observation.ts";
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import { scopeLines } from "../../../plan/device/scope/scope-text.ts";
import type { Session } from "../session.ts";
import { deviceRanges } from "../../../plan/review/device-ranges.ts";
import { groupBy } from "../../../model/grouped.ts";

/** Undefined on any error: an outcome is reported even if its details cannot be fetched. */
export function fetchDetails<Document>(session: Session, digest: string): Promise<Document | undefined> {
  return session.api.text("GET /v1/documents/:digest", { params: { digest } }).then(
    (text) => JSON.parse(text) as Document,
    () => undefined,
  );
}

export async function withScope<T extends ScopeSummary>(
  session: Session,
  outcome: T,
): Promise<T & { readonly scope?: ScopeReport }> {
  if (outcome.scopeReport === undefined) return outcome;
  const document = await fetchDetails<ScopeDocument>(session, outcome.scopeReport);
  return document === undefined ? outcome : { ...outcome, scope: document.report };
}

/** Devices with the same report share a block. */
export function scopeDetails(
  outcomes: readonly { readonly name: string; readonly scope?: ScopeReport }[],
): readonly string[] {
  const reports = outcomes.flatMap(({ name, scope }) =>
    scope === undefined ? [] : { name, lines: scopeLines(scope) },
  );
  return groupBy(reports, ({ lines }) => lines.join("\n"))
    .filter(([{ lines }]) => lines.length > 0)
    .flatMap((group) => [
      `${deviceRanges(group.map(({ name }) => name))}:`,
      ...group[0].lines.map((line) => `  ${line}`),
    ]);
}

export function unmanagedSuffix({ unmanaged = 0 }: ScopeSummary): string {
  return unmanaged === 0 ? "" : `; ${unmanaged} unmanaged`;
}
