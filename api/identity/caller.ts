import type { FastifyRequest } from "fastify";
import { ACTOR_HEADER } from "../../contract/api/protocol.ts";
import { badRequest } from "../../server/base/request-error.ts";
import { type Caller, unauthorized } from "../../server/base/identity/caller.ts";
import type { DecisionSource } from "../../contract/decision-source.ts";
import type { UserDirectory } from "../../graph/access/user-directory.ts";
import { credentialOf } from "../../server/base/identity/credentials.ts";

declare module "fastify" {
  interface FastifyRequest {
    caller?: Caller | undefined;
  }
}

const CONTROL = /\p{Cc}/u;

export function callerOf({ caller }: FastifyRequest): Caller {
  if (caller === undefined) throw unauthorized();
  return caller;
}

export function bearerToken({ headers }: FastifyRequest): string | undefined {
  return /^Bearer +(\S+)$/iu.exec(headers.authorization ?? "")?.[1];
}

/** Only a browser session has no token. */
export function isFromBrowser(request: FastifyRequest): boolean {
  return bearerToken(request) === undefined;
}

export function requestSource(request: FastifyRequest, { table }: UserDirectory): DecisionSource {
  return {
    credential: credentialOf(table, callerOf(request), isFromBrowser(request)),
    address: request.ip,
  };
}

/** The authenticated name or, while there are no users, the one that the request states. Error 400 if that is unusable. */
export function actorOf(request: FastifyRequest): string {
  const { name } = callerOf(request);
  if (name !== undefined) return name;
  const header = request.headers[ACTOR_HEADER];
  let actor: string;
  try {
    actor = decodeURIComponent(typeof header === "string" ? header : "").trim();
  } catch {
    throw badRequest(`${ACTOR_HEADER} is not percent-encoded UTF-8`);
  }
  if (actor === "" || actor.length > 128 || CONTROL.test(actor)) {
    throw badRequest(`${ACTOR_HEADER} must be a user name of 1 to 128 characters without control characters`);
  }
  return actor;
}
