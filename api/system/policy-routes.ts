import type { FastifyInstance } from "fastify";
import type { AcceptedPolicies } from "../../server/inventory/policies/accepted-policies.ts";
import { conflict } from "../../server/base/request-error.ts";
import { route } from "../http/route.ts";

/** Requests that stop or finish work. */
const STOPS = /\/(pause|resolve|reject|cancel)$/u;

/** Operators and approvers wait for accepted policies. Administrators do not, since they could accept them. */
export function addPolicyRoutes(app: FastifyInstance, policies: AcceptedPolicies | undefined): void {
  app.addHook("preHandler", ({ method, routeOptions: { url = "", config } }, _reply, done) => {
    const isGoverned = [config.declaration?.role].flat().some((role) => role === "operator" || role === "approver");
    const isChange = isGoverned && method !== "GET" && method !== "HEAD" && !STOPS.test(url);
    const grantsOtherRoles = url.startsWith("/v1/oidc/") && policies?.differing().includes("auth.oidc") === true;
    if (isChange || grantsOtherRoles) policies?.require();
    done();
  });
  route(app, "POST /v1/policy/:digest/accept", (call) => {
    if (policies === undefined) throw conflict("wrong-state", "this server has no policies to accept");
    return policies.accept(call.params.digest, call.actor);
  });
}
