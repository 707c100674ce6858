import type { UserDirectory } from "../../graph/access/user-directory.ts";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import type { Authenticator } from "./authenticator.ts";
import type { Credential } from "./caller.ts";
import type { CookieStore } from "./cookie-store.ts";

export interface IdentityContext {
  readonly settings: AuthSettings;
  readonly users: UserDirectory;
  readonly authenticator: Authenticator;
  readonly sessions: CookieStore<Credential>;
}
