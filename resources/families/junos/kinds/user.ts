import type { Capability, ResourceRequest } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type UserSpec, userKind } from "../../../kinds/management.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { described, inheritedFrom, keysOf } from "../reading.ts";
import { LOGIN, onlyInGroups } from "../system.ts";

const PASSWORD = "authentication/encrypted-password";
/** By the start of an OpenSSH key. */
const KEY_LISTS = {
  "ssh-rsa ": "ssh-rsa",
  "ssh-dss ": "ssh-dsa",
  "ecdsa-": "ssh-ecdsa",
  "ssh-ed25519 ": "ssh-ed25519",
};

export const userCapability: Capability<UserSpec> = {
  read: ({ root }) => [
    ...root.entries(`${LOGIN}/user`).map((user) => {
      const sshKeys = Object.values(KEY_LISTS).flatMap((list) => keysOf(user, `authentication/${list}`));
      const obstacle = inheritedFrom(root, user, ["class", "authentication"]);
      return described(
        userKind,
        { subject: named(user.key), nodes: [user], obstacle },
        {
          name: user.key,
          role: roleOf(user.value("class")),
          passwordHash: user.secret(PASSWORD),
          sshKeys: sshKeys.length > 0 ? sshKeys : undefined,
        },
      );
    }),
    ...onlyInGroups(root, [root.at(LOGIN), "user"]),
  ],
  ensure(request) {
    const { root, spec, previous, existing } = request;
    const user = userEntry(request);
    if (spec.name === "root") root.refuse("InvalidArgument", "name", "Junos keeps root under root-authentication");
    if (spec.role !== undefined)
      user.set("class", user.spelled("class", spec.role === "admin" ? "super-user" : spec.role, roleOf), "role");
    else if (existing === undefined) root.refuse("InvalidArgument", "role", "a new user needs a role");
    user.set(PASSWORD, spec.passwordHash, "passwordHash");
    for (const key of spec.sshKeys ?? []) {
      const list = Object.entries(KEY_LISTS).find(([start]) => key.startsWith(start))?.[1];
      if (list === undefined)
        root.refuse("UnsupportedField", "sshKeys", "Junos takes RSA, DSA, ECDSA and Ed25519 keys");
      else {
        const keys = user.for("sshKeys").at("authentication");
        // A key that the device has under another comment stays, unless the document changed the comment.
        const present = keys.spelledKey(list, key, (text) => text.split(" ")[1]);
        const text = previous?.sshKeys?.includes(present) === true ? key : present;
        keys.at(list, text).create().item();
        if (text !== key) root.deviates("sshKeys");
      }
    }
  },
  exclusive(request, field) {
    if (field === "name") request.root.at(LOGIN).exclusive(["user"]);
    else userEntry(request).for(field).at("authentication").exclusive(Object.values(KEY_LISTS));
  },
  delete: (request) => [userEntry(request)],
  notes: { role: "a login class; admin is super-user" },
};

function userEntry({ root, spec }: ResourceRequest<UserSpec>): ConfigNode {
  return root.at(LOGIN).for("name").at("user", spec.name);
}

function roleOf(loginClass: string | undefined): string | undefined {
  return loginClass === "super-user" || loginClass === "superuser" ? "admin" : loginClass;
}
