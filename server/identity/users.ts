/** Rules for changes to the user directory. */
import { z } from "zod";
import type { UserDirectory, UserEvent, UserRecord, UserTable } from "../../graph/access/user-directory.ts";
import { conflict, notFound } from "../request-error.ts";

export const userName = z
  .string()
  .regex(
    /^[\p{L}\p{N}][\p{L}\p{M}\p{N}._@+'#\\-]{0,127}$/u,
    "a login name or e-mail address of at most 128 characters",
  );

/** Checks and writes in one step. If `decide` throws, nothing is written. */
export async function changeUsers(
  users: UserDirectory,
  decide: (table: UserTable) => UserEvent | undefined,
): Promise<UserTable> {
  const errors: unknown[] = [];
  const after = await users.record((table) => {
    try {
      return decide(table);
    } catch (error) {
      errors.push(error);
      return undefined;
    }
  });
  if (errors.length > 0) throw errors[0];
  return after;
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
