/** A forge's REST API: authentication, validated replies and paging. */
import { z } from "zod";
import { isPrivateTransport } from "../../../runtime/api/private-transport.ts";
import { type JsonReply, OutgoingError, requestJson } from "../../../runtime/http/outgoing.ts";
import type { Credential } from "./credential.ts";
import { forgeError } from "./forge-error.ts";

export interface ForgeOptions {
  readonly signal?: AbortSignal | undefined;
  /** For each request. */
  readonly timeoutMs?: number | undefined;
  /** Allows HTTP beyond loopback. */
  readonly plaintext?: boolean | undefined;
}

export interface ApiSettings extends ForgeOptions {
  readonly service: string;
  readonly baseUrl: string;
  readonly credential: Credential;
  /** The remedy for HTTP 403. */
  readonly permissionFor?: (path: string) => string;
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Paging {
  readonly parameter: "per_page" | "limit";
  readonly size: number;
  /** The total counts rows that the token may not see, so any page may be short. */
  readonly hidesRows?: boolean;
  /** The fields with the rows and their total, if a page is an object. */
  readonly fields?: { readonly rows: string; readonly total: string };
}

export const COMMIT = /^[0-9a-f]{40}([0-9a-f]{24})?$/u;
export const commitField = z.string().regex(COMMIT);
export const timeField = z.iso.datetime({ offset: true }).transform((time) => new Date(time).toISOString());

export const PAGING: Paging = { parameter: "per_page", size: 100 };
const MAX_PAGES = 200;

export class ForgeApi {
  readonly service: string;
  readonly #settings: ApiSettings;

  constructor(settings: ApiSettings) {
    this.service = settings.service;
    this.#settings = settings;
  }

  async get<T>(path: string, schema: z.ZodType<T>): Promise<T> {
    return this.#validated(path, schema, await this.#request("GET", path));
  }

  async send<T>(method: "POST" | "PUT" | "PATCH", path: string, body: object, schema: z.ZodType<T>): Promise<T> {
    return this.#validated(path, schema, await this.#request(method, path, body));
  }

  /** Counts the pages itself: behind a reverse proxy, the URLs in `Link` often name another host. */
  async list<T>(
    path: string,
    row: z.ZodType<T>,
    { parameter, size, hidesRows, fields }: Paging = PAGING,
  ): Promise<T[]> {
    const rows: T[] = [];
    const seen = new Set<string>();
    const incomplete = (why: string): Error =>
      forgeError("incomplete", `${this.service} sent an incomplete list for ${withoutQuery(path)}: ${why}`);
    let total: number | undefined;
    for (let page = 1; page <= MAX_PAGES; page += 1) {
      const query = `${path.includes("?") ? "&" : "?"}${parameter}=${String(size)}&page=${String(page)}`;
      const reply = await this.#request("GET", path + query);
      const wrapper = fields && this.#validated(path, z.record(z.string(), z.unknown()), reply);
      const json = fields ? wrapper?.[fields.rows] : reply.json;
      const stated = fields
        ? this.#validated(path, z.int(), { json: wrapper?.[fields.total] })
        : totalOf(reply.headers);
      const found = this.#validated(path, z.array(row), { json });
      rows.push(...found);
      for (const each of json as unknown[]) seen.add(JSON.stringify(each));
      if (page === 1) total = stated;
      if (seen.size < rows.length || stated !== total) throw incomplete("it changed while it was read; try again");
      const covered = hidesRows ? Math.max(page * size, rows.length) : rows.length;
      // Without any paging header, only a short page shows the end.
      const hasMore = total === undefined ? found.length >= size : covered < total;
      if (!hasNextPage(reply.headers) && !hasMore) return rows;
      if (found.length === 0 && !hidesRows && total !== undefined && hasMore)
        throw incomplete(`${String(rows.length)} of ${String(total)} rows`);
    }
    throw incomplete(`it has more than ${String(MAX_PAGES)} pages`);
  }

  async #request(
    method: "GET" | "POST" | "PUT" | "PATCH",
    path: string,
    body?: object,
    isRetry = false,
  ): Promise<JsonReply> {
    const { baseUrl, credential, permissionFor, plaintext, ...request } = this.#settings;
    // Not an error of config.yaml: the server must start, and change devices without this repository.
    if (plaintext !== true && !isPrivateTransport(new URL(baseUrl))) {
      throw forgeError(
        "refused",
        `${this.service} at ${new URL(baseUrl).origin} would get the token in clear text. Nothing was sent`,
        "use https in the repository's url in config.yaml, or set plaintext: true",
      );
    }
    const authorization = `Bearer ${await credential.token()}`;
    try {
      return await requestJson({ ...request, method, url: baseUrl + path, authorization, body });
    } catch (error) {
      if (!(error instanceof OutgoingError)) throw error;
      const isDenied = error.kind === "unauthorized";
      // The token may have been revoked, or issued before a permission was granted.
      if (isDenied && credential.forget !== undefined && !isRetry) {
        credential.forget();
        return this.#request(method, path, body, true);
      }
      throw forgeError(error.kind, error.message, isDenied && error.status === 403 ? permissionFor?.(path) : undefined);
    }
  }

  #validated<T>(path: string, schema: z.ZodType<T>, { json }: Pick<JsonReply, "json">): T {
    const parsed = schema.safeParse(json);
    if (parsed.success) return parsed.data;
    const [problem = ""] = parsed.error.issues.map((issue) => `${issue.path.join(".") || "body"}: ${issue.message}`);
    throw forgeError("bad-reply", `${this.service} sent an unexpected reply for ${withoutQuery(path)} (${problem})`);
  }
}

function hasNextPage(headers: Headers): boolean {
  return /rel="?next\b/u.test(headers.get("link") ?? "") || (headers.get("x-next-page") ?? "") !== "";
}

function totalOf(headers: Headers): number | undefined {
  const text = headers.get("x-total-count") ?? headers.get("x-total") ?? "";
  return /^\d+$/u.test(text) ? Number(text) : undefined;
}

function withoutQuery(path: string): string {
  return path.replace(/\?.*/u, "");
}
