import type { Capability } from "../../../family.ts";
import { type UserSpec, userKind } from "../../../kinds/management.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { SYSTEM } from "../system.ts";

const USERS = `${SYSTEM}/authentication/user`;

export const userCapability: Capability<UserSpec> = {
  read: ({ root }) =>
    root.entries(USERS).map((user) => {
      const keys = user
        .entries("authorized-key")
        .map((each) =>
          [each.value("algorithm"), each.value("key-data"), ...(/^key-\d+$/u.test(each.key) ? [] : [each.key])].join(
            " ",
          ),
        );
      const spec = {
        name: user.key,
        passwordHash: user.secret("password"),
        sshKeys: keys.length === 0 ? undefined : keys,
      };
      return checked(userKind, spec, [user]);
    }),
  ensure({ root, spec }) {
    const user = root.at(USERS, spec.name);
    user.set("password", spec.passwordHash, "passwordHash");
    const present = user.entries("authorized-key");
    const taken = new Set(present.map(({ key }) => key));
    for (const [algorithm, data, ...comment] of (spec.sshKeys ?? []).map((key) => key.split(" "))) {
      const kept = present.find((each) => each.value("key-data") === data);
      let name = kept?.key ?? comment.join(" ");
      for (let number = 1; kept === undefined && (name === "" || taken.has(name)); number++)
        name = `key-${String(number)}`;
      taken.add(name);
      const entry = user.for("sshKeys").at("authorized-key", name).create();
      entry.set("algorithm", algorithm);
      entry.set("key-data", data);
    }
  },
  exclusive({ root, spec }, field) {
    if (field === "name") root.exclusive([USERS]);
    else root.at(USERS, spec.name).exclusive(["authorized-key"]);
  },
  delete: ({ root, spec }) => [root.at(USERS, spec.name)],
  unsupported: { role: "the IETF modules have no roles; access follows the device's NACM groups" },
};
