/** Users and the hashes of their tokens. A log of its own, so that authentication never waits for the graph database. */
import { join } from "node:path";
import type { ScopedRole } from "../../model/scoped-roles.ts";
import type { Role } from "../../contract/api/protocol.ts";
import type { AuthSettings } from "../../runtime/api/auth-settings.ts";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";
import { type Expiring, expiringLog } from "../clock/expiring-log.ts";
import type { ClockWatch } from "../clock/clock-watch.ts";

export interface UserRecord {
  readonly name: string;
  readonly roles: readonly Role[];
  /** Apart from `roles`, so that an earlier release does not take them for roles on the whole network. */
  readonly scopedRoles?: readonly ScopedRole[] | undefined;
  /** Issuer and subject, for a user who signs in through OIDC. */
  readonly account?: string | undefined;
  /** When the provider last stated the roles, in epoch milliseconds. Releases before 0.7 did not record it. */
  readonly lastSignIn?: number | undefined;
}

export interface TokenRecord {
  readonly id: string;
  readonly user: string;
  readonly label: string;
  readonly sha256: string;
  /** Epoch milliseconds. */
  readonly created: number;
  readonly expires: number;
  readonly revoked: boolean;
  /** Ids of the tokens that this one was created with, directly or not. Revoking one of them revokes it too. */
  readonly parents?: readonly string[] | undefined;
  /** As in `DecisionCredential`. Absent in tokens of earlier releases. */
  readonly issuers?: readonly string[] | undefined;
}

export interface UserTable {
  readonly users: readonly UserRecord[];
  readonly tokens: readonly TokenRecord[];
}

export type UserEvent =
  | { readonly kind: "put-user"; readonly user: UserRecord }
  | { readonly kind: "remove-user"; readonly name: string }
  | { readonly kind: "add-token"; readonly token: TokenRecord }
  | { readonly kind: "revoke-token"; readonly id: string };

export type UserDirectory = FoldedLog<UserTable, UserEvent>;

const KEEP_EXPIRED_MS = 30 * 86_400_000;

/** A caller that adds tokens gives the `clock`. */
export async function openUserDirectory(
  folder: string,
  files: FileOperations,
  clock?: ClockWatch,
): Promise<UserDirectory> {
  const empty = { users: [], tokens: [] };
  const log = await openFoldedLog<UserTable, UserEvent & Expiring>({
    path: join(folder, "users.jsonl"),
    name: "user directory",
    files,
    empty,
    apply,
    lazy: true,
  });
  return clock === undefined ? log : expiringLog(log, clock, KEEP_EXPIRED_MS);
}

/** Once this holds, names come from authentication alone. */
export function hasUsers({ table }: UserDirectory, { oidc }: AuthSettings): boolean {
  return oidc !== undefined || table.users.length > 0;
}

function apply({ users, tokens }: UserTable, event: UserEvent & Expiring): UserTable {
  const without = (name: string): readonly UserRecord[] => users.filter((user) => user.name !== name);
  const revoking = (matches: (token: TokenRecord) => boolean): readonly TokenRecord[] =>
    tokens.map((token) => (matches(token) ? { ...token, revoked: true } : token));
  switch (event.kind) {
    case "put-user":
      return { users: [...without(event.user.name), event.user], tokens };
    case "remove-user":
      return { users: without(event.name), tokens: revoking(({ user }) => user === event.name) };
    case "add-token": {
      const kept = tokens.filter(({ expires }) => expires > (event.agesFrom ?? event.token.created) - KEEP_EXPIRED_MS);
      return { users, tokens: [...kept, event.token] };
    }
    case "revoke-token":
      return { users, tokens: revoking(({ id, parents = [] }) => id === event.id || parents.includes(event.id)) };
  }
}
