import type { AuditEntry } from "../../contract/api/identity/views.ts";

/** `action` is a prefix, and `search` any part of a text. Times are ISO 8601, UTC. */
export type AuditFilter = {
  readonly [Field in "actor" | "subject" | "result" | "action" | "search" | "since" | "until"]?: string | undefined;
};

const EXACT_FIELDS = ["actor", "subject", "result"] as const;

/** An entry is also about the change, devices and services that it names. */
function valuesOf(entry: AuditEntry, field: (typeof EXACT_FIELDS)[number]): readonly (string | undefined)[] {
  if (field !== "subject") return [entry[field]];
  const { subject, change, devices, services } = entry;
  return [subject, change, ...[devices, services].flatMap((names) => names?.split(" ") ?? [])];
}

function hasText({ subject, change, title, ticket, devices, services, detail }: AuditEntry, text: string): boolean {
  const wanted = text.toLowerCase();
  return [subject, change, title, ticket, devices, services, detail].some((each) =>
    each?.toLowerCase().includes(wanted),
  );
}

export function matchesFilter(entry: AuditEntry, filter: AuditFilter): boolean {
  const { action = "", since = entry.time, until = entry.time } = filter;
  if (entry.time < since || entry.time > until || !entry.action.startsWith(action)) return false;
  if (filter.search !== undefined && !hasText(entry, filter.search)) return false;
  return EXACT_FIELDS.every((field) => filter[field] === undefined || valuesOf(entry, field).includes(filter[field]));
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
    for (const field of EXACT_FIELDS)
      for (const value of valuesOf(entry, field)) this.#values.add(`${field} ${value ?? ""}`);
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
