import type { RevisionQuery } from "../../../contract/api/history/requests.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { notFound } from "../../base/request-error.ts";
import { readInstant } from "../../base/read-instant.ts";

/** 0 for a time before the first revision. Errors: 404 `unknown-revision`, 410 `pruned`, 400 for an invalid time. */
export async function revisionOf(store: GraphStore, query: RevisionQuery): Promise<number> {
  const current = await store.currentRevision();
  if (query.revision !== undefined) {
    if (query.revision <= current) return query.revision;
    throw notFound(
      "unknown-revision",
      `there is no revision ${query.revision}; the newest is ${current}`,
      "tenure history",
    );
  }
  return query.at === undefined ? current : store.revisionAt(readInstant(query.at));
}

/** Why `at` may select the wrong revision. Error: 400 for an invalid time. */
export async function timeDoubt(store: GraphStore, { at }: RevisionQuery): Promise<string | undefined> {
  const jump = at === undefined ? undefined : await store.doubtAt(readInstant(at));
  if (jump === undefined) return undefined;
  const from = new Date(jump.from).toISOString();
  const to = new Date(jump.to).toISOString();
  return `The revision at this time is in doubt: the server's clock jumped from ${from} to ${to}. Select a revision by its number.`;
}
