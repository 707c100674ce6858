/** The second half of authorization, which needs the request's body and the graph. */
import type { FastifyInstance } from "fastify";
import type { MetadataChange } from "../../model/device-metadata.ts";
import { scopeFor } from "../../model/scoped-roles.ts";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import type { WatchService } from "../../server/operations/devices/watch/watch-service.ts";
import { requireLabelRights } from "../../server/delivery/scopes/protected-labels.ts";
import { type ScopedRequest, requireScope } from "../../server/delivery/scopes/request-scope.ts";
import { readInput } from "../../server/base/read-input.ts";
import type { RequestContext } from "../../server/inventory/request-context.ts";
import { actorOf, callerOf } from "./caller.ts";

interface ScopeOptions {
  readonly auth?: AuthSettings | undefined;
  readonly watches?: WatchService | undefined;
}

export function guardScopes(app: FastifyInstance, server: RequestContext, { auth, watches }: ScopeOptions): void {
  const { store, temporal, caches } = server;
  const oidcRoles = auth?.oidc?.scopedRoles ?? [];
  app.addHook("preHandler", async (request) => {
    const { declaration } = request.routeOptions.config;
    if (declaration?.scope === undefined) return;
    const caller = callerOf(request);
    const scope = scopeFor(caller, [declaration.role].flat());
    if (scope === undefined && declaration.scope !== "metadata") return;
    const params = request.params as ScopedRequest["params"];
    const body = (declaration.body ? readInput(declaration.body, request.body, "body") : {}) as ScopedRequest["body"];
    if (scope !== undefined) {
      const context = { store, temporal, watches: watches?.registry.watches ?? [] };
      await requireScope(context, { actor: actorOf(request), scope }, declaration.scope, { params, body });
    }
    if (declaration.scope !== "metadata") return;
    const labelRules = { store, caches, approvalPolicy: server.approvalPolicy, oidcRoles };
    await requireLabelRights(labelRules, caller, params.device ?? "", body as MetadataChange);
  });
}
