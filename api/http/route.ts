/** Binds a handler to a route that `contract/api/` declares. */
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteShorthandOptions } from "fastify";
import type { ParameterName, RouteDeclaration } from "../../contract/api/route.ts";
import { type Declaration, type Endpoint, type Reply, routes } from "../../contract/api/routes.ts";
import type { Output } from "../../contract/api/schema.ts";
import { asLinkRequest } from "../../server/base/identity/browser-limits.ts";
import { readInput } from "../../server/base/read-input.ts";
import { badRequest } from "../../server/base/request-error.ts";
import { actorOf } from "../identity/caller.ts";
import { hash } from "node:crypto";
import { AGENT_HEADER, IDEMPOTENCY_HEADER } from "../../contract/api/protocol.ts";
import { type StartedSubmission, startedSubmission } from "../../contract/api/common.ts";
import type { RepeatedRequests } from "../../server/operations/system/repeated-requests.ts";

declare module "fastify" {
  interface FastifyContextConfig {
    readonly declaration?: RouteDeclaration;
  }
  interface FastifyInstance {
    readonly repeatedRequests: RepeatedRequests;
    readonly declaredRoutes: readonly (RouteDeclaration & { readonly method: string; readonly url: string })[];
  }
}

type Validated<E extends Endpoint, Name extends string> = E extends unknown
  ? Declaration<E> extends Record<Name, infer Schema>
    ? Output<Schema>
    : undefined
  : never;

export interface Call<E extends Endpoint> {
  readonly params: Readonly<Record<ParameterName<E>, string>>;
  readonly body: Validated<E, "body">;
  readonly query: Validated<E, "query">;
  /** The caller's name. Reading it fails with 400 if an unverified caller gave none. */
  readonly actor: string;
  readonly request: FastifyRequest;
  readonly reply: FastifyReply;
}

type Handler<E extends Endpoint> = (call: Call<E>) => Reply<E> | Promise<Reply<E>>;

/** Call it before adding routes. From then on, adding a route without a declaration throws. */
export function requireDeclarations(app: FastifyInstance): void {
  const declared: FastifyInstance["declaredRoutes"][number][] = [];
  app.decorate("declaredRoutes", declared);
  app.addHook("onRoute", ({ method, url, config }) => {
    if (config?.declaration === undefined) throw new TypeError(`${url} has no role: declare it with route()`);
    if (method !== "HEAD") declared.push({ ...config.declaration, method: String(method), url });
  });
}

export function route<E extends Endpoint>(
  app: FastifyInstance,
  endpoint: E,
  handle: NoInfer<Handler<E>>,
  options: RouteShorthandOptions = {},
): void {
  const declaration: RouteDeclaration = routes[endpoint];
  const [method = "", url = ""] = endpoint.split(" ");
  const { body, query, status = 200, media: [type] = [] } = declaration;
  app.route({
    ...options,
    method,
    url,
    config: { declaration },
    handler: (request, reply) => {
      const call = {
        params: pathParameters(request),
        body: body && readInput(body, request.body, "body"),
        query: query && readInput(query, request.query, "query"),
        get actor() {
          return actorOf(request);
        },
        request,
        reply: reply.code(status),
      };
      if (type !== undefined) reply.type(`${type}; charset=utf-8`);
      const answer = (): unknown => handle(call as Call<E>);
      const start = async (): Promise<StartedSubmission> => (await answer()) as StartedSubmission;
      const run = (): unknown =>
        declaration.reply === startedSubmission
          ? app.repeatedRequests.once(identityOf(request), IDEMPOTENCY_HEADER in request.headers, start)
          : answer();
      return request.caller?.credential.kind === "local-link" ? asLinkRequest(run) : run();
    },
  });
}

function identityOf(request: FastifyRequest): string {
  const { headers, url, body } = request;
  const sender = [actorOf(request), headers[AGENT_HEADER], headers[IDEMPOTENCY_HEADER]];
  return hash("sha256", JSON.stringify([sender, url, body]));
}

function pathParameters(request: FastifyRequest): Readonly<Record<string, string>> {
  const params = request.params as Readonly<Record<string, string>>;
  const missing = Object.keys(params).find((name) => name !== "*" && params[name] === "");
  if (missing !== undefined) throw badRequest(`${missing} is missing`);
  return params;
}
