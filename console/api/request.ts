/** Requests to the public API. The browser sends the session cookie. */
import { type ApiClient, apiClient } from "../../contract/api/client.ts";
import type { ApiErrorBody, StartedRun } from "../../contract/api/common.ts";
import type { RunView } from "../../contract/api/system/runs.ts";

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
  const json = async (): Promise<unknown> => (response.status === 204 ? undefined : response.json().catch(fail));
  if (!response.ok) throw new ApiError((await json()) as ApiErrorBody, response.status);
  return { json, text: () => response.text().catch(fail) };
});

export async function request<T>(method: "GET" | "POST" | "DELETE", path: string, body?: object): Promise<T> {
  const content =
    body === undefined ? {} : { headers: { "content-type": "application/json" }, body: JSON.stringify(body) };
  const fail = (): never => {
    throw new ApiError(UNREACHABLE);
  };
  const response = await fetch(`/v1${path}`, { method, ...content }).catch(fail);
  const answer: unknown = response.status === 204 ? undefined : await response.json().catch(fail);
  if (!response.ok) throw new ApiError(answer as ApiErrorBody, response.status);
  return answer as T;
}

/** Starts an import or a drift check and waits for its result. */
export async function runToEnd<T>(path: string, body: object): Promise<T> {
  const { run } = await request<StartedRun>("POST", path, body);
  const [kind = "", ...id] = run.split("/");
  for (;;) {
    const view = await request<RunView<T>>("GET", url`/runs/${kind}/${id.join("/")}?wait=20`);
    if (view.kind === "completed") return view.result;
    if (view.kind === "failed") throw new ApiError(view.error);
  }
}
