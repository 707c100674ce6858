/** Users, tokens, browser sessions and the audit log. */

export const ROLES = ["viewer", "operator", "approver", "admin"] as const;
export type Role = (typeof ROLES)[number];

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
