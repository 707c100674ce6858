import type { FastifyInstance } from "fastify";
import type { GraphStore } from "../../graph/store.ts";

const MAY_USE_RESERVE: readonly RegExp[] = [
  // Stopping and finishing work. Recovery may need a device's new address or credentials.
  /^POST \/v1\/plans\/:plan\/(?:cancel|reject)$/u,
  /^POST \/v1\/(?:devices|services)\/:\w+\/(?:pause|resume|resolve|save|settings)$/u,
  /^DELETE \/v1\/drift-watches\//u,
  // Administration. NetBox does not repeat a webhook.
  / \/v1\/(?:history\/prune|backups|service-exports|store\/accept-(?:loss|clock))$/u,
  / \/v1\/(?:session|users|tokens|credentials|policy|webhooks|sources\/:source\/webhook)/u,
  // They add to the audit log, and at most one small record to the journal.
  /\/(?:secret-export|accept-guessed-secrets)$/u,
  // They only ask the forge.
  /^POST \/v1\/ci\/(?:check|merges)$/u,
  // It fails for each device, which then no longer counts as in sync.
  /^POST \/v1\/drift-checks$/u,
];

/** Below the disk reserve, refuses each request that starts new work, before it has any effect. */
export function gateOnSpace(app: FastifyInstance, { space }: GraphStore): void {
  app.addHook("preHandler", ({ method, routeOptions: { url = "" } }, _reply, done) => {
    const isWrite = method !== "GET" && method !== "HEAD" && url.startsWith("/v1/");
    if (isWrite && !MAY_USE_RESERVE.some((route) => route.test(`${method} ${url}`))) space.requireToStart();
    done();
  });
}
