import type { FastifyInstance } from "fastify";
import type { GraphStore } from "../../graph/store.ts";

/** An administrator must be able to sign in, revoke access and save what is left. NetBox does not repeat a webhook. */
const ALLOWED =
  /^\/v1\/(?:session|users\/|tokens|policy|backups|service-exports|store\/accept-loss|sources\/:source\/webhook)|\/(?:secret-export|accept-guessed-secrets)$/u;

/** After a loss of stored data, refuses each request that changes something or starts a workflow. */
export function gateOnLoss(app: FastifyInstance, { losses }: GraphStore): void {
  app.addHook("preHandler", ({ method, routeOptions: { url = "" } }, _reply, done) => {
    if (method !== "GET" && method !== "HEAD" && url.startsWith("/v1/") && !ALLOWED.test(url)) losses.requireNone();
    done();
  });
}
