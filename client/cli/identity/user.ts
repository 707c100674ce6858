import type { Command, Option } from "commander";
import { NOT_SCOPABLE, SCOPABLE_ROLES, type ScopedRole, rolesText, scopeProblem } from "../../../model/scoped-roles.ts";
import { selects, namesIn } from "../../../model/device-selector.ts";
import type { Session } from "../session.ts";
import { ROLES, type Role } from "../../../contract/api/protocol.ts";
import { usageError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { table } from "../output/table.ts";
import { type CliRun, addCommand, argument, repeated } from "../command.ts";

interface RoleOptions {
  readonly role: readonly string[];
}

export function addUser(program: Command, cli: CliRun): void {
  const user = program.command("user").description("Add, list and remove users");

  addCommand<RoleOptions>(user, cli, {
    usage: "add <name>",
    summary: "Add a user. From the first user on, submitting and approving need a personal token.",
    examples: [
      "tenure user add admin1 --role admin",
      "tenure user add engineer1 --role operator --role approver",
      "tenure user add engineer2 --role operator:site=ams",
    ],
    options: [roleOption()],
    run: async ({ session, args, options }) => {
      const body = { name: argument(args, 0), ...rolesOf(options) };
      const added = await session.api.call("POST /v1/users", { body });
      session.result(added, () => `Added user ${added.name}: ${rolesText(added)}`);
      await warnOfEmptyScopes(session, added.scopedRoles);
      session.remark(`Next: tenure token create --user ${added.name}`);
      return ExitCode.ok;
    },
  });

  addCommand<RoleOptions>(user, cli, {
    usage: "set <name>",
    summary: "Replace the roles of a user. The change applies to existing tokens and sessions.",
    examples: ["tenure user set engineer1 --role viewer"],
    options: [roleOption()],
    run: async ({ session, args, options }) => {
      const input = { params: { user: argument(args, 0) }, body: rolesOf(options) };
      const changed = await session.api.call("POST /v1/users/:user/roles", input);
      session.result(changed, () => `${changed.name}: ${rolesText(changed)}`);
      await warnOfEmptyScopes(session, changed.scopedRoles);
      return ExitCode.ok;
    },
  });

  addCommand(user, cli, {
    usage: "list",
    summary: "List users and their roles.",
    examples: ["tenure user list"],
    run: async ({ session }) => {
      const users = await session.api.call("GET /v1/users");
      const rows = users.map((each) => [
        each.name,
        rolesText(each),
        each.source,
        each.lastSignIn ?? (each.source === "oidc" ? "unknown" : ""),
      ]);
      session.result(users, () => table(["name", "roles", "source", "last sign-in"], rows, "No users."));
      return ExitCode.ok;
    },
  });

  addCommand(user, cli, {
    usage: "remove <name>",
    summary: "Remove a user, revoke their tokens and end their sessions.",
    examples: ["tenure user remove engineer1"],
    run: async ({ session, args }) => {
      const removed = await session.api.call("DELETE /v1/users/:user", { params: { user: argument(args, 0) } });
      session.result(removed, () => `Removed user ${removed.name}.`);
      if (removed.source === "oidc")
        session.remark("They can sign in again while the identity provider gives them a role.");
      return ExitCode.ok;
    },
  });
}

function roleOption(): Option {
  const help = `${ROLES.join(", ")}; operator:SELECTOR or approver:SELECTOR limits the role to those devices; repeatable`;
  return repeated("--role <role>", help).makeOptionMandatory();
}

function rolesOf({ role }: RoleOptions): {
  readonly roles: readonly Role[];
  readonly scopedRoles: readonly ScopedRole[];
} {
  const roles: Role[] = [];
  const scopedRoles: ScopedRole[] = [];
  for (const text of role) {
    const [, names = text, selector] = /^(.*?)(?::|\s+on\s+)(.*)$/su.exec(text) ?? [];
    const named = names.split(",").map((name) => knownRole(name.trim()));
    if (selector === undefined) roles.push(...named);
    else scopedRoles.push(...named.map((each) => scopedRole(each, selector.trim())));
  }
  return { roles: roles.length === 0 ? ["viewer"] : roles, scopedRoles };
}

function knownRole(name: string): Role {
  const known = ROLES.find((each) => each === name);
  if (known === undefined) throw usageError(`unknown role "${name}"; the roles are ${ROLES.join(", ")}`);
  return known;
}

function scopedRole(name: Role, selector: string): ScopedRole {
  const role = SCOPABLE_ROLES.find((each) => each === name);
  if (role === undefined) throw usageError(NOT_SCOPABLE);
  const problem = scopeProblem(selector);
  if (problem !== undefined) throw usageError(`--role ${role}: ${problem}`);
  return { role, selector };
}

/** Not an error, because the devices may be added later. */
async function warnOfEmptyScopes(session: Session, scopedRoles: readonly ScopedRole[] = []): Promise<void> {
  if (scopedRoles.length === 0) return;
  const devices = await session.api.call("GET /v1/devices");
  for (const selector of new Set(scopedRoles.flatMap((each) => namesIn(each.selector))))
    if (!devices.some((device) => selects(selector, device))) session.remark(`Warning: ${selector} matches no device.`);
}
