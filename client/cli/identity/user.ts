import type { Command, Option } from "commander";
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
    examples: ["tenure user add admin1 --role admin", "tenure user add engineer1 --role operator --role approver"],
    options: [roleOption()],
    run: async ({ session, args, options }) => {
      const body = { name: argument(args, 0), roles: rolesOf(options) };
      const added = await session.api.call("POST /v1/users", { body });
      session.result(added, () => `Added user ${added.name}: ${added.roles.join(", ")}`);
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
      const input = { params: { user: argument(args, 0) }, body: { roles: rolesOf(options) } };
      const changed = await session.api.call("POST /v1/users/:user/roles", input);
      session.result(changed, () => `${changed.name}: ${changed.roles.join(", ")}`);
      return ExitCode.ok;
    },
  });

  addCommand(user, cli, {
    usage: "list",
    summary: "List users and their roles.",
    examples: ["tenure user list"],
    run: async ({ session }) => {
      const users = await session.api.call("GET /v1/users");
      const rows = users.map(({ name, roles, source }) => [name, roles.join(", "), source]);
      session.result(users, () => table(["name", "roles", "source"], rows, "No users."));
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
  return repeated("--role <role>", `${ROLES.join(", ")}; repeatable`).makeOptionMandatory();
}

function rolesOf({ role }: RoleOptions): readonly Role[] {
  const names = role.flatMap((each) => each.split(","));
  return names.map((name) => {
    const known = ROLES.find((each) => each === name.trim());
    if (known === undefined) throw usageError(`unknown role "${name.trim()}"; the roles are ${ROLES.join(", ")}`);
    return known;
  });
}
