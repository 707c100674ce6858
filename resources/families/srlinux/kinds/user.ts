import type { Capability } from "../../../family.ts";
import type { UserSpec } from "../../../kinds/management.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { common } from "../../../mapping/common-value.ts";
import { SYSTEM } from "../system.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const AUTHENTICATION = `${SYSTEM}/aaa/authentication`;

export const userCapability: Capability<UserSpec> = {
  read({ root }) {
    const admin = root.at(`${AUTHENTICATION}/admin-user`);
    return [...(admin.exists() ? [admin] : []), ...root.entries(`${AUTHENTICATION}/user`)].map((user) => {
      const keys = user.entries("ssh-key").map(({ key }) => key);
      const spec = {
        name: user === admin ? "admin" : user.key,
        role: roleOf(user),
        passwordHash: user.secret("password"),
        sshKeys: keys.length > 0 ? keys : undefined,
      };
      return unreadIfAbsent(
        { spec, nodes: [user] },
        { role: user.entries("role").length > 1 && "it has several roles" },
      );
    });
  },
  ensure({ root, spec, existing }) {
    const authentication = root.at(AUTHENTICATION).for("name");
    const isBuiltIn = spec.name === "admin";
    const user = isBuiltIn ? authentication.at("admin-user") : authentication.at("user", spec.name).create();
    if (spec.name === "linuxadmin")
      root.refuse("InvalidArgument", "name", "linuxadmin is built in; configure it with a rule");
    if (spec.role !== undefined) setRole(root.for("role"), user.for("role"), spec.role);
    else if (existing === undefined && !isBuiltIn) root.refuse("InvalidArgument", "role", "a new user needs a role");
    user.set("password", spec.passwordHash, "passwordHash");
    for (const key of spec.sshKeys ?? []) user.for("sshKeys").item("ssh-key", key).set("ssh-key", key);
  },
  exclusive({ root, spec: { name } }, field) {
    const authentication = root.at(AUTHENTICATION);
    if (field === "name") authentication.exclusive(["user"]);
    else (name === "admin" ? authentication.at("admin-user") : authentication.at("user", name)).exclusive(["ssh-key"]);
  },
  delete: ({ root, spec }) =>
    spec.name === "admin" ? [] : [root.at(AUTHENTICATION).for("name").at("user", spec.name)],
  notes: { role: "admin is superuser; other roles, and admin on 23.3, must exist" },
};

function isSuperuser(user: ConfigNode): boolean {
  return user.supports("superuser") ? user.effective("superuser") === "true" : user.name === "admin-user";
}

function roleOf(user: ConfigNode): string | undefined {
  return isSuperuser(user) ? "admin" : common(user.entries("role").map(({ key }) => key));
}

/** A superuser keeps its roles, which then only select the services that it may use. */
function setRole(root: ConfigNode, user: ConfigNode, role: string): void {
  if (role === "admin" && isSuperuser(user)) {
    if (user.exists("superuser")) user.set("superuser", true);
  } else if (role === "admin" && user.supports("superuser") && roleOf(user) !== role) user.set("superuser", true);
  else {
    root.at(`${SYSTEM}/aaa/authorization/role`, role).require(`role ${role}`);
    if (isSuperuser(user) || user.exists("superuser")) user.set("superuser", false);
    user.at("role").only().set("", role);
  }
}
