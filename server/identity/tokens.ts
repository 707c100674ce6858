/** Personal tokens. They hold 256 random bits, so a plain SHA-256 protects them at rest. */
import { randomBytes } from "node:crypto";
import type { IssuedToken, TokenView } from "../../contract/api/identity/views.ts";
import type { TokenRecord, UserDirectory } from "../../graph/access/user-directory.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import { newApiToken } from "../../runtime/api/api-access.ts";
import { conflict } from "../request-error.ts";
import { unauthorized } from "../../api/identity/caller.ts";
import { changeUsers, findUser } from "./users.ts";

const MAX_ACTIVE_TOKENS = 100;

export function tokenView({ id, user, label, created, expires, revoked }: TokenRecord): TokenView {
  const state = revoked ? "revoked" : expires <= Date.now() ? "expired" : "active";
  return { id, user, label, created: new Date(created).toISOString(), expires: new Date(expires).toISOString(), state };
}

interface TokenRequest extends Pick<TokenRecord, "user" | "label"> {
  readonly lifetimeMs: number;
  /** The id of a token that the new one must not outlive. */
  readonly parent?: string | undefined;
}

export async function issueToken(
  users: UserDirectory,
  { user, label, lifetimeMs, parent }: TokenRequest,
): Promise<IssuedToken> {
  const token = `tenure_${newApiToken()}`;
  const id = `t-${randomBytes(6).toString("hex")}`;
  const created = Date.now();
  const limit = users.table.tokens.find((each) => each.id === parent);
  const expires = Math.min(created + lifetimeMs, limit?.expires ?? Infinity);
  const parents = limit && [...(limit.parents ?? []), limit.id];
  const record = { id, user, label, sha256: digestOf(token), created, expires, parents, revoked: false };
  await changeUsers(users, (table) => {
    findUser(table, user);
    const active = table.tokens.filter((each) => each.user === user && tokenView(each).state === "active");
    if (parent !== undefined && !active.some((each) => each.id === parent)) throw unauthorized();
    if (active.length >= MAX_ACTIVE_TOKENS)
      throw conflict("too-many-tokens", `${user} has ${active.length} active tokens`, "tenure token revoke ID");
    return { kind: "add-token", token: record };
  });
  return { ...tokenView(record), token };
}
