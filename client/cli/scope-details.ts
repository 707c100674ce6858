/** The scope reports of import and drift outcomes. */
import type { ScopeDocument } from "../../contract/documents.ts";
import type { ScopeSummary } from "../../contract/workflows/observation.ts";
import type { ScopeReport } from "../../plan/device/scope-report.ts";
import { scopeLines } from "../../plan/device/scope-text.ts";
import type { Session } from "./session.ts";

/** If the report cannot be fetched, the outcome still has the count and the digest. */
export async function withScope<T extends ScopeSummary>(
  session: Session,
  outcome: T,
): Promise<T & { readonly scope?: ScopeReport }> {
  if (outcome.scopeReport === undefined) return outcome;
  return session.api.getText(`/documents/${outcome.scopeReport}`).then(
    (text) => ({ ...outcome, scope: (JSON.parse(text) as ScopeDocument).report }),
    () => outcome,
  );
}

/** Devices with the same report share a block. */
export function scopeDetails(
  outcomes: readonly { readonly name: string; readonly scope?: ScopeReport }[],
  command: "import" | "drift",
): readonly string[] {
  const blocks = new Map<string, string[]>();
  for (const { name, scope } of outcomes) {
    if (scope === undefined) continue;
    const text = scopeLines(command === "import" ? scope : { ...scope, possibleSecrets: [] }).join("\n  ");
    if (text !== "" && blocks.get(text)?.push(name) === undefined) blocks.set(text, [name]);
  }
  return [...blocks].map(([text, names]) => `${names.join(", ")}:\n  ${text}`);
}

export function unmanagedSuffix({ unmanaged = 0 }: ScopeSummary): string {
  return unmanaged === 0 ? "" : `; ${unmanaged} unmanaged`;
}
