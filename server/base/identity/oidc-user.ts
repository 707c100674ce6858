/** Maps the claims of an OIDC account to a user. */
import { userName } from "../../../contract/api/identity/requests.ts";
import { ROLES } from "../../../contract/api/protocol.ts";
import type { UserDirectory, UserRecord } from "../../../graph/access/user-directory.ts";
import type { OidcSettings } from "../../../runtime/api/auth-settings.ts";
import { forbidden, withImpliedRoles } from "./caller.ts";
import { changeUsers, refuseTakenName } from "./users.ts";
import { RequestError } from "../request-error.ts";

export interface Claims extends Readonly<Record<string, unknown>> {
  readonly iss: string;
  readonly sub: string;
}

const SHOWN_GROUPS = 5;
const GROUP_CHARACTERS = 64;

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
  const claim = claimOf(claims, settings.groupsClaim);
  // Unknown groups are not "no groups", so the stored roles stay.
  if (claim === undefined || claim === null) {
    const known = users.table.users.find((user) => user.account === account);
    throw missingGroups(known?.name ?? claimedName(claims, settings), claims, settings);
  }
  const groups: readonly unknown[] = [claim].flat();
  const { roles, scopedRoles } = mappedRoles(settings, groups);
  let name = "";
  await changeUsers(users, (table) => {
    const known = table.users.find((user) => user.account === account);
    name = known?.name ?? claimedName(claims, settings);
    if (known === undefined && roles.length === 0) return undefined;
    if (known === undefined) refuseTakenName(table, name);
    return { kind: "put-user", user: { name, roles, scopedRoles, account, lastSignIn: Date.now() } };
  });
  if (roles.length > 0) return { name, account };
  throw forbidden(
    `${name} has no role: the claim ${settings.groupsClaim} lists no group of auth.oidc.roles; ${receivedText(groups)}`,
    "auth.oidc.roles must have the values as the provider sends them, such as object ids or full group paths",
  );
}

/** Why nothing may be done in this user's name without a sign-in. Undefined if their roles are current. */
export function expiredRoles(
  { name, account, lastSignIn }: UserRecord,
  lifetimeMs: number,
  now: number,
): string | undefined {
  if (account === undefined || (lastSignIn !== undefined && now - lastSignIn < lifetimeMs)) return undefined;
  const last = lastSignIn === undefined ? "not recorded" : new Date(lastSignIn).toISOString();
  return `the roles of ${name} from single sign-on have expired (last sign-in: ${last})`;
}

function receivedText(groups: readonly unknown[]): string {
  if (groups.length === 0) return "it is empty";
  const shown = groups.slice(0, SHOWN_GROUPS).map((group) => JSON.stringify(group).slice(0, GROUP_CHARACTERS));
  const more = groups.length - shown.length;
  return `it has ${shown.join(", ")}${more > 0 ? ` and ${String(more)} more` : ""}`;
}

/** In an overage, Entra ID sends a pointer to the groups (`_claim_names`), or only `hasgroups`. */
function missingGroups(name: string, claims: Claims, { groupsClaim }: OidcSettings): RequestError {
  const pointers = claims["_claim_names"];
  const hasPointer = typeof pointers === "object" && pointers !== null && Object.hasOwn(pointers, groupsClaim);
  if (hasPointer || (groupsClaim === "groups" && String(claims["hasgroups"]) === "true"))
    return new RequestError(403, {
      code: "oidc-groups-overage",
      message: `${name} cannot sign in: the provider sent a reference instead of the claim ${groupsClaim}, as it does for a user in too many groups (overage). No role was changed`,
      remedy:
        "have the provider send only the groups assigned to the application, or use app roles with auth.oidc.groupsClaim: roles",
    });
  return new RequestError(403, {
    code: "oidc-groups-absent",
    message: `${name} cannot sign in: the claim ${groupsClaim} is absent from the ID token and the user info. No role was changed`,
    remedy:
      "have the provider add the claim to the ID token, and check auth.oidc.groupsClaim and scopes. Some providers omit it for a user in no group",
  });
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

function mappedRoles(settings: OidcSettings, groups: readonly unknown[]): Pick<UserRecord, "roles" | "scopedRoles"> {
  const isMember = (listed: readonly string[] = []): boolean => listed.some((group) => groups.includes(group));
  const roles = ROLES.filter((role) => isMember(settings.roles[role]));
  const scopedRoles = (settings.scopedRoles ?? [])
    .filter((each) => isMember(each.groups) && !withImpliedRoles(roles).includes(each.role))
    .map(({ role, selector }) => ({ role, selector }));
  if (scopedRoles.length === 0) return { roles };
  return { roles: roles.length === 0 ? ["viewer"] : roles, scopedRoles };
}
