/** `GET /v1/query`. */
import { LRUCache } from "lru-cache";
import type { FleetQuery } from "../../../contract/api/queries/requests.ts";
import type { QueryPage } from "../../../contract/api/queries/views.ts";
import type { QueryLimits } from "../../../analysis/query/limits.ts";
import { jsonValue } from "../../../analysis/query/value-text.ts";
import { badRequest, conflict } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { queryKey, readCursor, shortDigest, writeCursor } from "./query-cursor.ts";
import { queryRows } from "./query-rows.ts";
import { type QueryResult, runQuery } from "./run-query.ts";
import { cacheBytes, expiresAfter } from "../../../runtime/cache-budget.ts";

const CACHE_BYTES = cacheBytes("queryPages");
const BYTES_A_ROW = 300;
const CACHE_MS = 5 * 60_000;

/** Results with further pages are kept for a while. A cursor outlives them: its query is then run again. */
export function queryPages(context: ServerContext, limits?: QueryLimits): (query: FleetQuery) => Promise<QueryPage> {
  const results = new LRUCache<string, QueryResult>({
    maxSize: CACHE_BYTES,
    ...expiresAfter(CACHE_MS),
    sizeCalculation: ({ size, rows, notes }) => 2 * size + BYTES_A_ROW * (1 + rows.length + notes.length),
  });
  return async (query) => {
    const cursor = query.cursor === undefined ? undefined : readCursor(query, query.cursor);
    if (cursor !== undefined && (query.revision ?? cursor.revision) !== cursor.revision)
      throw badRequest(`the cursor belongs to revision ${String(cursor.revision)}; repeat the query without it`);
    const cached = cursor && results.get(cursor.result);
    const result = cached ?? (await runQuery(context, query, { pinned: cursor?.revision, limits }));
    const id = cached === undefined ? resultId(query, result) : (cursor?.result ?? "");
    if (cursor !== undefined && id !== cursor.result)
      throw conflict(
        "cursor-expired",
        "the selected devices changed since the first page",
        "repeat the query without the cursor",
      );
    const { revision, devices, answered, reads, removed, rows, groups, notes } = result;
    const start = cursor?.offset ?? 0;
    const end = start + query.limit;
    const total = (groups ?? rows).length;
    if (end < total) results.set(id, result);
    return {
      revision,
      devices,
      answered,
      reads,
      removed,
      total,
      rows: await queryRows(context, { revision, isRunning: reads !== undefined }, rows.slice(start, end)),
      groups: groups?.slice(start, end).map(({ value, devices: having, ...group }) => ({
        ...group,
        value: jsonValue(value),
        devices: [...having].map(({ name }) => name),
      })),
      notes,
      next: end < total ? writeCursor(query, { revision, offset: end, result: id }) : undefined,
    };
  };
}

function resultId(query: FleetQuery, { revision, rows, groups = [], reads = [] }: QueryResult): string {
  const counts = new Map<string, number>();
  for (const { device } of rows) counts.set(device.id, (counts.get(device.id) ?? 0) + 1);
  const sizes = groups.map(({ text, count }) => [text, count]);
  const versions = reads.map(({ version }) => version);
  return shortDigest(JSON.stringify([queryKey(query), revision, [...counts], sizes, ...versions]));
}
