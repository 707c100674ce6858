/** Requests to the public API. The browser sends the session cookie. */
import { type ApiClient, apiClient } from "../../contract/api/client.ts";
import type { ApiErrorBody } from "../../contract/api/common.ts";
import { TIME_ZONE_HEADER, VERSION_HEADER } from "../../contract/api/protocol.ts";
import { noteServerVersion } from "./server-version.ts";
import { noteTimeZone } from "./time-zone.ts";

export class ApiError extends Error {
  readonly body: ApiErrorBody;
  readonly status: number | undefined;

  constructor(body: ApiErrorBody, status?: number) {
    super(body.message);
    this.body = body;
    this.status = status;
  }
}

/** A template tag that percent-encodes every value. */
export function url(parts: TemplateStringsArray, ...values: readonly (string | number)[]): string {
  return String.raw(parts, ...values.map(encodeURIComponent));
}

const UNREACHABLE: ApiErrorBody = { code: "unreachable", message: "The Tenure server does not respond." };

export const api: ApiClient = apiClient(async ({ method, path, body }) => {
  const content = body === undefined ? {} : { headers: { "content-type": "application/json" }, body };
  const fail = (): never => {
    throw new ApiError(UNREACHABLE);
  };
  const response = await fetch(path, { method, ...content }).catch(fail);
  noteServerVersion(response.headers.get(VERSION_HEADER));
  noteTimeZone(response.headers.get(TIME_ZONE_HEADER));
  const json = async (): Promise<unknown> => (response.status === 204 ? undefined : response.json().catch(fail));
  if (!response.ok) throw new ApiError((await json()) as ApiErrorBody, response.status);
  return { json, text: () => response.text().catch(fail) };
});
