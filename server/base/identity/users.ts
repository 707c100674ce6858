/** Rules for changes to the user directory. */
import type { UserView } from "../../../contract/api/identity/views.ts";
import { rolesText } from "../../../model/scoped-roles.ts";
import type { UserDirectory, UserEvent, UserRecord, UserTable } from "../../../graph/access/user-directory.ts";
import { compareText } from "../../../model/compare-text.ts";
import { badRequest, conflict, notFound } from "../request-error.ts";
import { type Caller, withImpliedRoles } from "./caller.ts";

type LocalUser = Omit<UserRecord, "account" | "lastSignIn">;

export function listUsers({ table }: UserDirectory): readonly UserView[] {
  return table.users.map(userView).sort((a, b) => compareText(a.name, b.name));
}

export async function addUser(users: UserDirectory, given: LocalUser): Promise<UserView> {
  const user = checkedRoles(given);
  await changeUsers(users, (table) => {
    refuseTakenName(table, user.name);
    return { kind: "put-user", user };
  });
  return userView(user);
}

export async function setRoles(users: UserDirectory, given: LocalUser): Promise<UserView> {
  const user = checkedRoles(given);
  await changeUsers(users, (table) => {
    if (findUser(table, user.name).account !== undefined)
      throw conflict("oidc-user", `the roles of ${user.name} come from the identity provider`);
    return { kind: "put-user", user };
  });
  return userView(user);
}

export async function removeUser(users: UserDirectory, caller: Caller, name: string): Promise<UserView> {
  const user = findUser(users.table, name);
  await changeUsers(users, (table) => {
    if (table.users.length === 1 && caller.credential.kind !== "local")
      throw conflict(
        "last-user",
        `${name} is the last user; without users, names are not verified`,
        "run this command on the server, without a personal token",
      );
    return { kind: "remove-user", name };
  });
  return userView(user);
}

/** A selector beside the same role without one would look like a limit and be none. */
function checkedRoles({ name, roles, scopedRoles = [] }: LocalUser): LocalUser {
  const idle = scopedRoles.find(({ role }) => withImpliedRoles(roles).includes(role));
  if (idle !== undefined)
    throw badRequest(
      `${rolesText({ roles: [], scopedRoles: [idle] })} would limit nothing, because the role ${roles.includes("admin") ? "admin" : idle.role} covers all devices; give only one of them`,
    );
  return { name, roles, ...(scopedRoles.length > 0 && { scopedRoles }) };
}

function userView({ name, roles, scopedRoles, account, lastSignIn }: UserRecord): UserView {
  return {
    name,
    roles,
    ...(scopedRoles && { scopedRoles }),
    source: account === undefined ? "local" : "oidc",
    ...(lastSignIn !== undefined && { lastSignIn: new Date(lastSignIn).toISOString() }),
  };
}

/** Checks and writes in one step. If `decide` throws, nothing is written. */
export async function changeUsers(
  users: UserDirectory,
  decide: (table: UserTable) => UserEvent | undefined,
): Promise<void> {
  const errors: unknown[] = [];
  await users.record((table) => {
    try {
      return decide(table);
    } catch (error) {
      errors.push(error);
      return undefined;
    }
  });
  if (errors.length > 0) throw errors[0];
}

export function findUser({ users }: UserTable, name: string): UserRecord {
  const user = users.find((each) => each.name === name);
  if (user === undefined) throw notFound("unknown-user", `there is no user ${name}`, "tenure user list");
  return user;
}

/** Names that differ only in case would look like one person in the audit log. */
export function refuseTakenName({ users }: UserTable, name: string): void {
  const fold = (text: string): string => text.normalize("NFKC").toLowerCase();
  const other = users.find((each) => fold(each.name) === fold(name));
  if (other !== undefined) throw conflict("name-taken", `user ${other.name} already exists`);
}
