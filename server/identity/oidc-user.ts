/** Maps the claims of an OIDC account to a user. */
import { userName } from "../../contract/api/identity/requests.ts";
import { ROLES } from "../../contract/api/protocol.ts";
import type { UserDirectory } from "../../graph/access/user-directory.ts";
import type { OidcSettings } from "../../runtime/api/auth-settings.ts";
import { forbidden } from "./caller.ts";
import { changeUsers, refuseTakenName } from "./users.ts";

export interface Claims extends Readonly<Record<string, unknown>> {
  readonly iss: string;
  readonly sub: string;
}

/** A claim by its name, or a nested one by a path such as `realm_access.roles`. */
export function claimOf(claims: Claims, name: string): unknown {
  const member = (value: unknown, key: string): unknown =>
    typeof value === "object" && value !== null ? Reflect.get(value, key) : undefined;
  return claims[name] ?? name.split(".").reduce(member, claims);
}

/**
 * Creates the user or updates their roles. An account keeps its first name: otherwise an author could rename themselves
 * at the provider and approve their own plan.
 */
export async function recordOidcUser(
  users: UserDirectory,
  settings: OidcSettings,
  claims: Claims,
): Promise<{ readonly name: string; readonly account: string }> {
  const account = `${claims.iss} ${claims.sub}`;
  const groups = [claimOf(claims, settings.groupsClaim)].flat();
  const roles = ROLES.filter((role) => settings.roles[role]?.some((group) => groups.includes(group)));
  let name = "";
  await changeUsers(users, (table) => {
    const known = table.users.find((user) => user.account === account);
    name = known?.name ?? claimedName(claims, settings);
    if (known === undefined && roles.length === 0) return undefined;
    if (known === undefined) refuseTakenName(table, name);
    return { kind: "put-user", user: { name, roles, account } };
  });
  if (roles.length > 0) return { name, account };
  throw forbidden(`${name} has no role: the claim ${settings.groupsClaim} lists no group of auth.oidc.roles`);
}

function claimedName(claims: Claims, { nameClaim }: OidcSettings): string {
  const name = userName.safeParse(claimOf(claims, nameClaim));
  if (!name.success)
    throw forbidden(
      `the claim ${nameClaim} is missing or not a valid user name`,
      "set auth.oidc.nameClaim in config.yaml",
    );
  if (nameClaim === "email" && String(claims["email_verified"]) === "false")
    throw forbidden(`the identity provider has not verified the address ${name.data}`);
  return name.data;
}
