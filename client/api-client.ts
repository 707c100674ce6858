/** The client of the HTTP API. */
import { ACTOR_HEADER, type ApiErrorBody } from "../contract/api.ts";
import { CliError } from "./cli-error.ts";
import { type ServerChoice, serverAccess, unreachable, withLogoutAdvice } from "./remote/server-access.ts";
import { type HttpResponse, httpRequest } from "./remote/http-request.ts";

export type Query = Readonly<Record<string, string | number | undefined>>;

/** Paths begin below `/v1`. Every method rejects with a CliError: what the API answered, or `not-running`. */
export interface ApiClient {
  get<T>(path: string, query?: Query): Promise<T>;
  getText(path: string, query?: Query): Promise<string>;
  post<T>(path: string, body?: object): Promise<T>;
  delete<T>(path: string): Promise<T>;
}

export interface ApiClientOptions extends ServerChoice {
  readonly actor: string;
}

/** Longer than the API waits for anything itself. */
const TIMEOUT_MS = 90_000;

export function createApiClient({ actor, ...server }: ApiClientOptions): ApiClient {
  async function call(
    method: string,
    path: string,
    more: { readonly query?: Query | undefined; readonly body?: object | undefined },
  ): Promise<HttpResponse> {
    // Asked at each call: after a restart the owner has another port and token.
    const access = await serverAccess(server);
    const url = new URL(`/v1${path}`, access.address);
    for (const [name, value] of Object.entries(more.query ?? {})) {
      if (value !== undefined) url.searchParams.set(name, String(value));
    }
    let response: HttpResponse;
    try {
      response = await httpRequest(
        url,
        {
          method,
          headers: {
            ...(access.token === "" ? {} : { authorization: `Bearer ${access.token}` }),
            [ACTOR_HEADER]: encodeURIComponent(actor),
            ...(more.body === undefined ? {} : { "content-type": "application/json" }),
          },
          signal: AbortSignal.timeout(TIMEOUT_MS),
        },
        more.body && JSON.stringify(more.body),
      );
    } catch (error) {
      throw unreachable(server, access.address, error);
    }
    if (response.status === 401) throw new CliError(await withLogoutAdvice(server, await errorBody(response)));
    if (response.status >= 300) throw new CliError(await errorBody(response));
    return response;
  }

  return {
    get: (path, query) => jsonOf(call("GET", path, { query })),
    getText: async (path, query) => (await call("GET", path, { query })).text(),
    post: (path, body) => jsonOf(call("POST", path, { body })),
    delete: (path) => jsonOf(call("DELETE", path, {})),
  };
}

async function jsonOf<T>(answer: Promise<HttpResponse>): Promise<T> {
  const response = await answer;
  try {
    return JSON.parse(await response.text()) as T;
  } catch (error) {
    const message = `${response.url.origin} sent an incomplete response, or is not a Tenure server`;
    throw new CliError({ code: "bad-answer", message }, error);
  }
}

async function errorBody(response: HttpResponse): Promise<ApiErrorBody> {
  const text = await response.text();
  try {
    const body = JSON.parse(text) as Partial<ApiErrorBody>;
    if (typeof body.code === "string" && typeof body.message === "string")
      return { ...body, code: body.code, message: body.message };
  } catch {
    // Something else than our API answered there.
  }
  return { code: "bad-answer", message: `the server returned HTTP ${response.status}: ${text.slice(0, 200)}` };
}
