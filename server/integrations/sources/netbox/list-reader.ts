/** Reads one of NetBox's lists, completely or not at all. It sends only GET requests. */
import { z } from "zod";
import { OutgoingError, requestJson } from "../../../../runtime/http/outgoing.ts";
import { resolveSecret } from "../../../../runtime/secrets/secret-reference.ts";
import { RequestError } from "../../../base/request-error.ts";
import type { SourceSettings } from "../settings.ts";
import { pageOf } from "./replies.ts";

export type Query = readonly (readonly [string, string])[];
type Get = <Schema extends z.ZodType>(path: string, query: Query, schema: Schema) => Promise<z.infer<Schema>>;

const MAX_ROWS = 1_000_000;
export const INCONSISTENT = "source-inconsistent";

/**
 * Pages by id, which unlike an offset neither skips nor repeats rows, and unlike `start` keeps the count.
 * Each request is built here: a `next` link may name any host, and is never followed.
 */
export class ListReader {
  readonly #get: Get;
  readonly #pageSize: number;
  readonly #read: { path: string; query: Query; count: number; lastId: number | undefined }[] = [];

  constructor(get: Get, pageSize: number) {
    this.#get = get;
    this.#pageSize = pageSize;
  }

  async read<Row extends { readonly id: number }>(
    path: string,
    query: Query,
    row: z.ZodType<Row> & { readonly shape: object },
  ): Promise<readonly Row[]> {
    const rows: Row[] = [];
    const paging = { ordering: "id", limit: String(this.#pageSize), fields: Object.keys(row.shape).join(",") };
    let total: number | undefined;
    do {
      const after = Object.entries({ ...paging, id__gt: String(rows.at(-1)?.id ?? 0) });
      const { count, results } = await this.#get(path, [...query, ...after], pageOf(row));
      total ??= count;
      if (total > MAX_ROWS) throw badReply(path, `more than ${String(MAX_ROWS)} rows`);
      if (count !== total - rows.length) throw inconsistent(`rows of ${path} were added or removed between pages`);
      if (results.length > count || (results.length === 0 && count > 0))
        throw inconsistent(`a page of ${path} does not match its count`);
      for (const each of results) {
        if (each.id <= (rows.at(-1)?.id ?? 0)) throw inconsistent(`rows of ${path} are repeated or out of order`);
        rows.push(each);
      }
    } while (rows.length < total);
    this.#read.push({ path, query, count: total, lastId: rows.at(-1)?.id });
    return rows;
  }

  /** A new row has the highest id, so this also finds an addition that a removal hides from the count. */
  async confirmUnchanged(): Promise<void> {
    const newest = Object.entries({ ordering: "-id", limit: "1", fields: "id" });
    for (const { path, query, count, lastId } of this.#read) {
      const now = await this.#get(path, [...query, ...newest], pageOf(z.object({ id: z.int() })));
      if (now.count !== count || now.results[0]?.id !== lastId)
        throw inconsistent(`rows of ${path} were added or removed during the read`);
    }
  }
}

export async function connect({ url, token, timeout }: SourceSettings, signal: AbortSignal | undefined): Promise<Get> {
  const secret = await resolveSecret(token);
  if ("problem" in secret)
    throw sourceError("source-unauthorized", `cannot read the token ${token}: ${secret.problem}`);
  const text = secret.text.trim();
  const authorization = `${text.startsWith("nbt_") ? "Bearer" : "Token"} ${text}`;
  return async (path, query, schema) => {
    const target = new URL(`${url}/api/${path}/`);
    for (const [name, value] of query) target.searchParams.append(name, value);
    const request = { service: "NetBox", url: target, authorization, timeoutMs: timeout, signal };
    const { json } = await requestJson(request).catch(explain);
    const parsed = schema.safeParse(json);
    if (parsed.success) return parsed.data;
    // The value may be a password.
    throw badReply(path, `no valid field ${parsed.error.issues[0]?.path.slice(0, 4).join(".") ?? ""}`);
  };
}

const FAILURES: Readonly<Record<OutgoingError["kind"], readonly [code: string, remedy: string]>> = {
  unreachable: ["source-unavailable", "try again later"],
  "rate-limited": ["source-unavailable", "try again later"],
  timeout: ["source-unavailable", "try again later, or set a lower pageSize or a longer timeout for the source"],
  unauthorized: ["source-unauthorized", "use a token that may view devices, interfaces and IP addresses"],
  refused: ["source-bad-reply", "check that the objects in the filters of the source exist in NetBox"],
  "not-found": ["source-bad-reply", "check the url of the source"],
  "bad-reply": ["source-bad-reply", "check the url of the source"],
};

function explain(error: unknown): never {
  if (!(error instanceof OutgoingError)) throw error;
  const [code, remedy] = FAILURES[error.kind];
  throw sourceError(code, error.message, remedy);
}

function badReply(path: string, what: string): RequestError {
  return sourceError(
    "source-bad-reply",
    `NetBox's reply for ${path} has ${what}`,
    "use a supported NetBox: 4.0 to 4.7",
  );
}

export function inconsistent(what: string): RequestError {
  return sourceError(
    INCONSISTENT,
    `inconsistent read of NetBox: ${what}`,
    "try again when its bulk changes have ended",
  );
}

export function sourceError(code: string, message: string, remedy?: string): RequestError {
  return new RequestError(502, {
    code,
    message: `${message}. Nothing was changed`,
    ...(remedy !== undefined && { remedy }),
  });
}
