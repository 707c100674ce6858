/** Personal tokens. They hold 256 random bits, so a plain SHA-256 protects them at rest. */
import { randomBytes } from "node:crypto";
import type { TokenRequest } from "../../../contract/api/identity/requests.ts";
import type { IssuedToken, RevokedToken, TokenView } from "../../../contract/api/identity/views.ts";
import type { TokenRecord, UserDirectory } from "../../../graph/access/user-directory.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { newApiToken } from "../../../runtime/api/api-access.ts";
import { inGroups } from "../in-groups.ts";
import { badRequest, conflict, notFound } from "../request-error.ts";
import { type Caller, LOCAL_NAME, requireRole, unauthorized } from "./caller.ts";
import { changeUsers, findUser } from "./users.ts";
import { issuerChain } from "./credentials.ts";

const MAX_ACTIVE_TOKENS = 100;

export function tokenView({ id, user, label, created, expires, revoked, issuers }: TokenRecord): TokenView {
  const state = revoked ? "revoked" : expires <= Date.now() ? "expired" : "active";
  return {
    id,
    user,
    label,
    created: new Date(created).toISOString(),
    expires: new Date(expires).toISOString(),
    state,
    issuers,
  };
}

export function listTokens({ table }: UserDirectory, { name, roles }: Caller): readonly TokenView[] {
  return table.tokens.filter(({ user }) => user === name || roles.includes("admin")).map(tokenView);
}

export function findToken(users: UserDirectory, caller: Caller, id: string): TokenView {
  const token = listTokens(users, caller).find((each) => each.id === id);
  // The id is not repeated: a common mistake is to give the token itself.
  if (token === undefined) throw notFound("unknown-token", "there is no token with that id", "tenure token list");
  return token;
}

export async function revokeToken(users: UserDirectory, token: TokenView): Promise<RevokedToken> {
  const descendants = users.table.tokens.filter(({ parents }) => parents?.includes(token.id)).map(tokenView);
  const alsoRevoked = descendants.filter(({ state }) => state === "active").map(({ id }) => id);
  await users.record(() => ({ kind: "revoke-token", id: token.id }));
  return { ...token, state: "revoked", alsoRevoked };
}

/** Returns the tokens that were not revoked yet. Expired ones count, because the clock may be set back. */
export async function revokeAllTokens(users: UserDirectory): Promise<readonly TokenRecord[]> {
  const tokens = users.table.tokens.filter(({ revoked }) => !revoked);
  await inGroups(tokens, ({ id }) => users.record(() => ({ kind: "revoke-token", id })));
  return tokens;
}

export async function createToken(users: UserDirectory, caller: Caller, request: TokenRequest): Promise<IssuedToken> {
  const { name, credential, roles } = caller;
  const user = request.user ?? name ?? LOCAL_NAME;
  if (user === LOCAL_NAME) throw badRequest("you are not signed in as a user; name one with --user");
  if (user !== name) requireRole(caller, ["admin"], "a token for another user");
  // It would outlive their account at the provider.
  if (findUser(users.table, user).account !== undefined)
    throw conflict("oidc-user", `${user} gets tokens by signing in at the identity provider`, "tenure login");
  const parent = credential.kind === "token" && !roles.includes("admin") ? credential.id : undefined;
  const issuers = issuerChain(users.table, caller);
  return await issueToken(users, { user, label: request.label, lifetimeMs: request.expires, parent, issuers });
}

interface NewToken extends Pick<TokenRecord, "user" | "label"> {
  readonly lifetimeMs: number;
  readonly issuers: readonly string[];
  /** The id of a token that the new one must not outlive. */
  readonly parent?: string | undefined;
}

export async function issueToken(
  users: UserDirectory,
  { user, label, lifetimeMs, parent, issuers }: NewToken,
): Promise<IssuedToken> {
  const token = `tenure_${newApiToken()}`;
  const id = `t-${randomBytes(6).toString("hex")}`;
  const created = Date.now();
  const limit = users.table.tokens.find((each) => each.id === parent);
  const expires = Math.min(created + lifetimeMs, limit?.expires ?? Infinity);
  const parents = limit && [...(limit.parents ?? []), limit.id];
  const record = { id, user, label, sha256: digestOf(token), created, expires, parents, issuers, revoked: false };
  await changeUsers(users, (table) => {
    findUser(table, user);
    const active = table.tokens.filter((each) => each.user === user && tokenView(each).state === "active");
    if (parent !== undefined && !active.some((each) => each.id === parent)) throw unauthorized();
    if (active.length >= MAX_ACTIVE_TOKENS)
      throw conflict("too-many-tokens", `${user} has ${active.length} active tokens`, "tenure token revoke ID");
    return { kind: "add-token", token: record };
  });
  return { ...tokenView(record), token, endsWith: parent };
}
