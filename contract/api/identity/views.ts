/** Users, tokens, browser sessions and the audit log. */
import type { Role } from "../protocol.ts";

/** `GET`, `POST` and `DELETE /v1/session`. */
export interface SessionView {
  /** Absent when the caller is not signed in. */
  readonly user?: SessionUser | undefined;
  /** `local`: no users are configured, and names are not verified. */
  readonly mode: "local" | "users";
  /** For `oidc`, send the browser to `/v1/oidc/login`. */
  readonly methods: readonly ("code" | "token" | "oidc")[];
}

export interface SessionUser {
  readonly name: string;
  /** Includes implied roles: an admin has all four. */
  readonly roles: readonly Role[];
}

/** `POST /v1/session`. */
export type SignInRequest = { readonly code: string } | { readonly token: string };

/** `POST /v1/session/codes`. */
export interface SignInLink {
  /** `ORIGIN/console/#code=CODE`; works once. */
  readonly url: string;
  readonly expires: string;
}

export interface UserView {
  readonly name: string;
  readonly roles: readonly Role[];
  readonly source: "local" | "oidc";
}

export interface TokenView {
  readonly id: string;
  readonly user: string;
  readonly label: string;
  readonly created: string;
  readonly expires: string;
  readonly state: "active" | "expired" | "revoked";
}

export interface IssuedToken extends TokenView {
  /** Returned once; the server keeps only its hash. */
  readonly token: string;
}

export interface AuditEvent {
  /** Such as `plan.approve` for a request, or `plan.applied` for a change of state. */
  readonly action: string;
  readonly result: "ok" | "refused" | "failed";
  /** Absent if Tenure acted, or the caller is unknown. */
  readonly actor?: string | undefined;
  /** A plan id, or the name of a device, service or user. */
  readonly subject?: string | undefined;
  readonly code?: string | undefined;
  readonly detail?: string | undefined;
  readonly digest?: string | undefined;
  /** The IP address that the request came from. */
  readonly address?: string | undefined;
}

/** `GET /v1/audit`, newest first. */
export interface AuditEntry extends AuditEvent {
  /** 1, 2, 3 and so on, without gaps. */
  readonly id: number;
  readonly time: string;
  /** The journal record that it was copied from. */
  readonly record?: number | undefined;
  /** The device's id, in entries about drift. */
  readonly device?: string | undefined;
}
