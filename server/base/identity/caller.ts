/** The identity and roles of a request's sender. */
import { ROLES, type Role } from "../../../contract/api/protocol.ts";
import { type ScopedRole, rolesText } from "../../../model/scoped-roles.ts";
import { RequestError } from "../request-error.ts";
import { LOCAL_ISSUER } from "../../../contract/decision-source.ts";

/** Roles are looked up at each request, so that a revocation takes effect at once. */
export type Credential =
  /** The token in the data directory. */
  | { readonly kind: "local" }
  | { readonly kind: "worker" }
  | { readonly kind: "token"; readonly id: string }
  | { readonly kind: "oidc"; readonly id: string; readonly account: string; readonly expires: number }
  /** A sign-in link made with the local token. */
  | { readonly kind: "local-link"; readonly name: string };

export interface Caller {
  readonly credential: Credential;
  /** Undefined for the local token while there are no users: the request then states a name. */
  readonly name: string | undefined;
  /** The agent that sends the request with this credential. */
  readonly agent?: string;
  readonly roles: readonly (Role | "worker")[];
  readonly scopedRoles?: readonly ScopedRole[] | undefined;
}

/** No user name has parentheses. */
export const LOCAL_NAME = LOCAL_ISSUER;

/** A person, as opposed to the data directory's token or a worker. */
export function isUser({ credential }: Caller): boolean {
  return credential.kind === "token" || credential.kind === "oidc";
}

export function withImpliedRoles(roles: readonly Role[]): readonly Role[] {
  if (roles.length === 0) return [];
  return ROLES.filter((role) => role === "viewer" || roles.includes(role) || roles.includes("admin"));
}

export class AuthenticationError extends RequestError {
  /** The owner of an expired or revoked token. */
  readonly user: string | undefined;

  constructor(code: string, message: string, user?: string) {
    super(401, { code, message, remedy: "sign in with tenure login, or set TENURE_TOKEN to a valid token" });
    this.user = user;
  }
}

export function unauthorized(): AuthenticationError {
  return new AuthenticationError("unauthorized", "the request carries no valid token");
}

export function forbidden(message: string, remedy?: string): RequestError {
  return new RequestError(403, { code: "forbidden", message, ...(remedy === undefined ? {} : { remedy }) });
}

export function hasScopedRole({ scopedRoles = [] }: Caller, needed: Caller["roles"]): boolean {
  return scopedRoles.some(({ role }) => needed.includes(role));
}

/** Error 403 unless the caller has one of the roles on the whole network. */
export function requireRole(caller: Caller, needed: Caller["roles"], what = "this request"): void {
  const { name, roles, credential } = caller;
  if (needed.some((role) => roles.includes(role))) return;
  const message = `${what} needs the role ${needed.join(" or ")}${hasScopedRole(caller, needed) ? " without a selector" : ""}`;
  if (credential.kind === "local")
    throw forbidden(
      `users are configured, and ${message}`,
      "run tenure login, or set TENURE_TOKEN to a personal token",
    );
  throw forbidden(`${message}; ${name ?? "the caller"} has ${rolesText(caller) || "no role"}`);
}
