import type { AuditQuery } from "../../../contract/api/identity/requests.ts";
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { AuditLog } from "../../../graph/audit/audit-log.ts";
import { readPastTime } from "../read-instant.ts";

/** Newest first. */
export async function queryAudit(audit: AuditLog, query: AuditQuery, zone: string): Promise<readonly AuditEntry[]> {
  const filter = { ...query, since: pastTime(query.since, zone), until: pastTime(query.until, zone) };
  const found: AuditEntry[] = [];
  for await (const entry of audit.before(query.before, filter)) {
    found.push(entry);
    if (found.length === query.limit) break;
  }
  return found;
}

function pastTime(text: string | undefined, zone: string): string | undefined {
  return text === undefined ? undefined : new Date(readPastTime(text, zone, Date.now())).toISOString();
}
