/** Users, and SNMP's contact and location (RFC 7317). */
import { type Capability, ownedNodesOnly } from "../../family.ts";
import { type SnmpSpec, type UserSpec, snmpKind, userKind } from "../../kinds/management.ts";
import { checked, unlessEmpty } from "../../mapping/whole-objects.ts";

const SYSTEM = "ietf-system:system";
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

export const snmpCapability: Capability<SnmpSpec> = {
  read({ root }) {
    const nodes = [root.at(`${SYSTEM}/contact`), root.at(`${SYSTEM}/location`)];
    const [contact, location] = nodes.map((node) => (node.value("") === "" ? undefined : node.value("")));
    const spec = unlessEmpty({ contact, location });
    return spec === undefined
      ? []
      : [
          checked(
            snmpKind,
            spec,
            nodes.filter((each) => each.exists()),
          ),
        ];
  },
  ensure({ root, spec }) {
    root.set(`${SYSTEM}/contact`, spec.contact, "contact");
    root.set(`${SYSTEM}/location`, spec.location, "location");
  },
  delete: ownedNodesOnly,
  unsupported: {
    communities: "RFC 7407 makes a community's security name a secret, so its access rights cannot be checked",
  },
};
