/** The typed client of the CLI, the console and the workers. It loads no schema, so it costs no start-up time. */
import type { ParameterName } from "./route.ts";
import type { Declaration, Endpoint, Reply } from "./routes.ts";
import type { Input } from "./schema.ts";

type Part<Name extends string, Value> =
  Partial<Value> extends Value ? { readonly [Key in Name]?: Value } : { readonly [Key in Name]: Value };

type SchemaPart<E extends Endpoint, Name extends "query" | "body"> =
  Declaration<E> extends Record<Name, infer Schema> ? Part<Name, Input<Schema>> : { readonly [Key in Name]?: never };

export type CallInput<E extends Endpoint> = Part<"params", Readonly<Record<ParameterName<E>, string>>> &
  SchemaPart<E, "query"> &
  SchemaPart<E, "body">;

/** The input may be left out if the route requires none. */
export type CallArguments<E extends Endpoint> =
  Partial<CallInput<E>> extends CallInput<E> ? [input?: CallInput<E>] : [input: CallInput<E>];

export interface ApiClient {
  /** Calls a route that replies with JSON or with no body. */
  readonly call: <E extends Endpoint>(endpoint: E, ...input: CallArguments<E>) => Promise<Reply<E>>;
  /** Returns the reply's body unparsed. */
  readonly text: <E extends Endpoint>(endpoint: E, ...input: CallArguments<E>) => Promise<string>;
}

export interface ApiRequest {
  readonly method: string;
  /** With the query. */
  readonly path: string;
  /** JSON. */
  readonly body: string | undefined;
}

/** Sends a request and returns the body of a successful reply, as text and as JSON. Rejects on any other reply. */
export type Transport = (request: ApiRequest) => Promise<{ text(): Promise<string>; json(): Promise<unknown> }>;

export function apiClient(send: Transport): ApiClient {
  return {
    call: async <E extends Endpoint>(endpoint: E, ...[input]: CallArguments<E>) =>
      (await (await send(apiRequest(endpoint, input))).json()) as Reply<E>,
    text: async (endpoint, ...[input]) => (await send(apiRequest(endpoint, input))).text(),
  };
}

interface AnyInput {
  readonly params?: Readonly<Record<string, string>>;
  readonly query?: Readonly<Record<string, string | number | boolean | undefined>>;
  readonly body?: unknown;
}

export function apiRequest(endpoint: string, input: object = {}): ApiRequest {
  const { params = {}, query = {}, body }: AnyInput = input;
  const [method = "", pattern = ""] = endpoint.split(" ");
  const path = pattern.replace(/:(\w+)/gu, (_, name: string) => encode(params[name] ?? ""));
  const search = Object.entries(query)
    .flatMap(([name, value]) => (value === undefined ? [] : [`${name}=${encode(String(value))}`]))
    .join("&");
  return { method, path: search === "" ? path : `${path}?${search}`, body: JSON.stringify(body) };
}

/** `encodeURIComponent` throws on an unpaired surrogate. */
function encode(text: string): string {
  return encodeURIComponent(text.replace(/\p{Surrogate}/gu, "\uFFFD"));
}
