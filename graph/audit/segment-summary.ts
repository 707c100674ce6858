import type { AuditEntry } from "../../contract/api/identity/views.ts";

/** `action` is a prefix. Times are ISO 8601, UTC. */
export type AuditFilter = {
  readonly [Field in "actor" | "subject" | "result" | "action" | "since" | "until"]?: string | undefined;
};

const EXACT_FIELDS = ["actor", "subject", "result"] as const;

export function matchesFilter(entry: AuditEntry, filter: AuditFilter): boolean {
  const { action = "", since = entry.time, until = entry.time } = filter;
  if (entry.time < since || entry.time > until || !entry.action.startsWith(action)) return false;
  return EXACT_FIELDS.every((field) => filter[field] === undefined || filter[field] === entry[field]);
}

/** The values in one file of the audit log, so that a search can skip the file. Times may be in any order. */
export class SegmentSummary {
  readonly #values = new Set<string>();
  readonly #actions = new Set<string>();
  #earliest: string;
  #latest: string;

  constructor(firstTime: string) {
    this.#earliest = firstTime;
    this.#latest = firstTime;
  }

  add(entry: AuditEntry): void {
    for (const field of EXACT_FIELDS) this.#values.add(`${field} ${entry[field] ?? ""}`);
    this.#actions.add(entry.action);
    if (entry.time < this.#earliest) this.#earliest = entry.time;
    if (entry.time > this.#latest) this.#latest = entry.time;
  }

  mayMatch(filter: AuditFilter): boolean {
    const { action = "", since = this.#earliest, until = this.#latest } = filter;
    if (this.#latest < since || this.#earliest > until) return false;
    if (![...this.#actions].some((each) => each.startsWith(action))) return false;
    return EXACT_FIELDS.every((field) => filter[field] === undefined || this.#values.has(`${field} ${filter[field]}`));
  }
}
