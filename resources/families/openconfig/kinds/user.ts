import type { Capability, ResourceRequest } from "../../../family.ts";
import { type UserSpec, userKind } from "../../../kinds/management.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../../mapping/config-node.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { ownedEntry } from "../entries.ts";
import { isEos } from "../network.ts";
import { nonBlank } from "../../../mapping/text-leafs.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const USERS = "openconfig-system:system/aaa/authentication/users/user";
const ADMIN = "SYSTEM_ROLE_ADMIN";
const EOS_READ_ONLY = "network-operator";

export const userCapability: Capability<UserSpec> = {
  read: ({ root }) =>
    root.entries(USERS).map((user) => {
      const [role, key] = [user.value("config/role"), nonBlank(user.value("config/ssh-key"))];
      const spec = {
        name: user.key,
        role: role && roleOf(root, role),
        passwordHash: user.secret("config/password-hashed"),
        sshKeys: key === undefined ? undefined : [key],
      };
      return unreadIfAbsent(checked(userKind, spec, [user]), {
        sshKeys: !user.supports("config/ssh-key") && "the device's modules have none",
      });
    }),
  ensure(request) {
    const { root, spec, existing } = request;
    const user = userEntry(request);
    if (spec.role !== undefined) setRole(root, user, spec.role);
    else if (existing === undefined) root.refuse("InvalidArgument", "role", "a new user needs a role");
    user.set("config/password-hashed", spec.passwordHash, "passwordHash");
    const [key, ...more] = spec.sshKeys ?? [];
    if (more.length > 0) root.refuse("UnsupportedField", "sshKeys", "an OpenConfig user has one SSH key");
    const present = nonBlank(user.value("config/ssh-key"));
    const isOther = present !== undefined && present !== key && !request.dropped("sshKeys").includes(present);
    if (key !== undefined && isOther && request.exclusive === false)
      root.refuse(
        "UnsupportedField",
        "sshKeys",
        "an OpenConfig user has one SSH key, and this one has another; give exclusive: true to replace it",
      );
    if (key !== undefined)
      user.item("config/ssh-key").set("config/ssh-key", user.spelled("config/ssh-key", key, nonBlank), "sshKeys");
    // An augmentation of EOS, where a user without a password could otherwise log in without one.
    if (!user.supports("config/password-mode")) return;
    const setsHash = spec.passwordHash !== undefined && spec.passwordHash.secretRef !== EXISTING_SECRET.secretRef;
    if (existing === undefined || (setsHash && user.exists("config/password-mode")))
      user.set("config/password-mode", spec.passwordHash === undefined ? "PASSWORD_DISABLED" : "PASSWORD_REQUIRED");
    else user.keepPresent("config/password-mode");
  },
  exclusive({ root, spec }, field) {
    if (field === "name") root.exclusive([USERS]);
    else if (spec.sshKeys?.length === 0) root.at(USERS, spec.name).remove("config/ssh-key");
  },
  delete: (request) => [userEntry(request)],
  replaces: () => ["sshKeys"],
  notes: {
    role: "read-only only on EOS",
    sshKeys: "one key, which replaces the present one unless exclusive is false",
  },
};

function userEntry({ root, spec }: ResourceRequest<UserSpec>): ConfigNode {
  return ownedEntry(root, USERS, { username: spec.name });
}

function roleOf(root: ConfigNode, text: string): string {
  if (text.replace(/^.*:/u, "") === ADMIN) return "admin";
  return text === EOS_READ_ONLY && isEos(root) ? "read-only" : text;
}

function setRole(root: ConfigNode, user: ConfigNode, role: string): void {
  const present = user.value("config/role");
  if (present !== undefined && roleOf(root, present) === roleOf(root, role)) user.set("config/role", present, "role");
  else if (role === "admin") {
    // The leaf is a union with string, so the identity's prefix is compared as text: use the one that the device returns.
    const known = root
      .entries(USERS)
      .map((each) => each.value("config/role") ?? "")
      .find((each) => each.endsWith(ADMIN));
    user.set("config/role", known ?? ADMIN, "role");
  } else if (role !== "read-only") user.set("config/role", role, "role");
  else if (isEos(root)) user.set("config/role", EOS_READ_ONLY, "role");
  else root.refuse("UnsupportedField", "role", "OpenConfig defines no read-only role; name a role of the device");
}
