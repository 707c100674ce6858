/** Turns bearer tokens, sign-in codes and session credentials into callers. */
import type { SignInRequest } from "../../../contract/api/identity/requests.ts";
import type { SessionView } from "../../../contract/api/identity/views.ts";
import { ROLES } from "../../../contract/api/protocol.ts";
import { type UserDirectory, type UserRecord, hasUsers } from "../../../graph/access/user-directory.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { AuthSettings } from "../../../runtime/api/auth-settings.ts";
import { RequestError } from "../request-error.ts";
import {
  AuthenticationError,
  type Caller,
  type Credential,
  LOCAL_NAME,
  forbidden,
  unauthorized,
  withImpliedRoles,
} from "./caller.ts";
import { ExpiringSecrets } from "./expiring-secrets.ts";
import { tokenView } from "./tokens.ts";

export interface ServerTokens {
  readonly token: string;
  readonly workerToken?: string | undefined;
}

const CODE_LIFETIME_MS = 15 * 60_000;

export class Authenticator {
  readonly #users: UserDirectory;
  readonly #settings: AuthSettings;
  /** By SHA-256. Only hashes are compared, so timing reveals nothing about a token. */
  readonly #serverTokens = new Map<string, Credential>();
  readonly #codes = new ExpiringSecrets<Credential>(CODE_LIFETIME_MS);

  constructor(users: UserDirectory, settings: AuthSettings, { token, workerToken }: ServerTokens) {
    this.#users = users;
    this.#settings = settings;
    if (token) this.#serverTokens.set(digestOf(token), { kind: "local" });
    if (workerToken) this.#serverTokens.set(digestOf(workerToken), { kind: "worker" });
  }

  get #hasUsers(): boolean {
    return hasUsers(this.#users, this.#settings);
  }

  /** Error 401. */
  byToken(token: string): Caller {
    const hash = digestOf(token);
    const id = this.#users.table.tokens.find(({ sha256 }) => sha256 === hash)?.id;
    const credential: Credential | undefined = id === undefined ? this.#serverTokens.get(hash) : { kind: "token", id };
    if (credential === undefined) throw unauthorized();
    return this.byCredential(credential);
  }

  /** Error 401. */
  byCredential(credential: Credential): Caller {
    switch (credential.kind) {
      case "worker":
        return { credential, name: "(worker)", roles: ["worker"] };
      case "local":
        // It is not a person's, so it neither submits nor approves once there are users.
        return this.#hasUsers
          ? { credential, name: LOCAL_NAME, roles: ["viewer", "admin", "worker"] }
          : { credential, name: undefined, roles: [...ROLES, "worker"] };
      case "local-link":
        // `tenure up` prints such a link, and its output ends up in logs.
        return this.#hasUsers || credential.name === LOCAL_NAME
          ? { credential, name: LOCAL_NAME, roles: ["viewer"] }
          : { credential, name: credential.name, roles: ROLES };
      case "token": {
        const owner = this.#ownerOf(credential.id);
        return this.#user(credential, ({ name }) => name === owner);
      }
      case "oidc":
        if (credential.expires <= Date.now()) throw unauthorized();
        return this.#user(credential, ({ account }) => account === credential.account);
    }
  }

  /** A one-time code for `signIn`. */
  createCode({ credential }: Caller, actor: string): { readonly code: string; readonly expires: string } {
    const code = this.#codes.add(credential.kind === "local" ? { kind: "local-link", name: actor } : credential);
    return { code, expires: new Date(Date.now() + CODE_LIFETIME_MS).toISOString() };
  }

  signIn(request: SignInRequest): Caller {
    if ("token" in request) {
      const caller = this.byToken(request.token);
      if (caller.credential.kind !== "token")
        throw forbidden("only a personal token can start a session", "tenure console");
      return caller;
    }
    const credential = this.#codes.take(request.code);
    if (credential !== undefined) return this.byCredential(credential);
    throw new RequestError(401, {
      code: "bad-code",
      message: "the sign-in link has expired or was already used",
      remedy: "tenure console",
    });
  }

  sessionView(caller: Caller | undefined): SessionView {
    const user = caller && {
      name: caller.name ?? LOCAL_NAME,
      roles: caller.roles.filter((role) => role !== "worker"),
      scopedRoles: caller.scopedRoles,
    };
    if (!this.#hasUsers) return { user, mode: "local", methods: ["code"] };
    return { user, mode: "users", methods: this.#settings.oidc ? ["code", "token", "oidc"] : ["code", "token"] };
  }

  #ownerOf(id: string): string {
    const token = this.#users.table.tokens.find((each) => each.id === id);
    if (token === undefined) throw unauthorized();
    const { state, user } = tokenView(token);
    if (state !== "active") throw new AuthenticationError(`token-${state}`, `token ${id} is ${state}`, user);
    return user;
  }

  #user(credential: Credential, matches: (user: UserRecord) => boolean): Caller {
    const user = this.#users.table.users.find(matches);
    if (user === undefined) throw unauthorized();
    return { credential, name: user.name, roles: withImpliedRoles(user.roles), scopedRoles: user.scopedRoles };
  }
}
