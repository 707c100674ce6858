/** Declares a route. Authorization, request validation and the OpenAPI document all read this one declaration. */
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteShorthandOptions } from "fastify";
import type { z } from "zod";
import type { Role } from "../../contract/api/identity.ts";
import { badRequest } from "../api-error.ts";
import { actorOf, readInput } from "../request.ts";

/** `public` needs no credential; `worker` needs the workers' credential. */
export type RouteRole = Role | "worker" | "public";

export interface RouteDeclaration<Body = unknown, Query = unknown> {
  /** With a list, any one of the roles is enough. */
  readonly role: RouteRole | readonly Role[];
  readonly summary: string;
  readonly body?: z.ZodType<Body>;
  readonly query?: z.ZodType<Query>;
  /** The status of a successful response; 200 by default. */
  readonly status?: number;
}

declare module "fastify" {
  interface FastifyContextConfig {
    readonly declaration?: RouteDeclaration;
  }
}

type Endpoint = `${"GET" | "POST" | "PUT" | "PATCH" | "DELETE"} /${string}`;

type ParameterNames<Path> = Path extends `${infer Head}/${infer Rest}`
  ? ParameterNames<Head> | ParameterNames<Rest>
  : Path extends `:${infer Name}`
    ? Name
    : Extract<Path, "*">;

interface Call<Path, Body, Query> {
  readonly params: Readonly<Record<ParameterNames<Path>, string>>;
  readonly body: Body;
  readonly query: Query;
  /** The caller's name. Reading it fails with 400 if an unverified caller gave none. */
  readonly actor: string;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

interface Route<Path, Body, Query> extends RouteDeclaration<Body, Query> {
  readonly options?: RouteShorthandOptions;
  readonly handle: (call: Call<Path, Body, Query>) => unknown;
}

export function route<Path extends Endpoint, Body = undefined, Query = undefined>(
  app: FastifyInstance,
  endpoint: Path,
  { handle, options, ...declaration }: Route<Path, Body, Query>,
): void {
  const [method = "", url = ""] = endpoint.split(" ");
  const { body, query, status = 200 } = declaration;
  app.route({
    ...options,
    method,
    url,
    config: { declaration },
    handler: (request, reply) =>
      handle({
        params: pathParameters(request),
        body: (body && readInput(body, request.body, "body")) as Body,
        query: (query && readInput(query, request.query, "query")) as Query,
        get actor() {
          return actorOf(request);
        },
        request,
        reply: reply.code(status),
      }),
  });
}

function pathParameters(request: FastifyRequest): Readonly<Record<string, string>> {
  const params = request.params as Readonly<Record<string, string>>;
  const missing = Object.keys(params).find((name) => name !== "*" && params[name] === "");
  if (missing !== undefined) throw badRequest(`${missing} is missing`);
  return params;
}
