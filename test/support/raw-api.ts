/** An untyped client: tests also send requests that the types forbid. Paths begin below `/v1`. */
import { type ApiClientOptions, httpTransport } from "../../client/api-client.ts";
import { apiRequest } from "../../contract/api/client.ts";

type Query = Readonly<Record<string, string | number | undefined>>;

export function rawApi(options: ApiClientOptions) {
  const transport = httpTransport(options);
  const send = (method: string, path: string, input?: object) => {
    const request = apiRequest(`${method} /v1`, input);
    return transport({ ...request, path: request.path.replace("/v1", () => `/v1${path}`) });
  };
  return {
    get: async <T>(path: string, query?: Query) => (await (await send("GET", path, { query })).json()) as T,
    getText: async (path: string, query?: Query) => (await send("GET", path, { query })).text(),
    post: async <T>(path: string, body?: object) => (await (await send("POST", path, { body })).json()) as T,
    delete: async <T>(path: string) => (await (await send("DELETE", path)).json()) as T,
  };
}

export type RawApi = ReturnType<typeof rawApi>;
