/** User, SNMP, LLDP and Banner. */
import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { named } from "../../kinds/kind.ts";
import {
  type BannerSpec,
  type LldpSpec,
  type SnmpSpec,
  type UserSpec,
  bannerKind,
  lldpKind,
  snmpKind,
  userKind,
} from "../../kinds/management.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { described, inheritedFrom, keysOf, resourceName } from "./reading.ts";

const LOGIN = "configuration/system/login";
const PASSWORD = "authentication/encrypted-password";
/** By the start of an OpenSSH key. */
const KEY_LISTS = {
  "ssh-rsa ": "ssh-rsa",
  "ssh-dss ": "ssh-dsa",
  "ecdsa-": "ssh-ecdsa",
  "ssh-ed25519 ": "ssh-ed25519",
};

export const userCapability: Capability<UserSpec> = {
  read: ({ root }) =>
    root.entries(`${LOGIN}/user`).map((user) => {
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
  ensure(request) {
    const { root, spec, existing } = request;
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
        keys
          .at(
            list,
            keys.spelledKey(list, key, (text) => text.split(" ")[1]),
          )
          .create();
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

export const snmpCapability: Capability<SnmpSpec> = {
  read({ root }) {
    const snmp = root.at("configuration/snmp");
    const nodes = [snmp.at("contact"), snmp.at("location")].filter((leaf) => leaf.exists());
    const fields = Object.fromEntries(nodes.map((leaf) => [leaf.name, leaf.value("")]));
    return nodes.length === 0 ? [] : [described(snmpKind, { subject: named(""), nodes, obstacle: undefined }, fields)];
  },
  ensure({ root, spec }) {
    const snmp = root.at("configuration/snmp");
    snmp.set("contact", spec.contact, "contact");
    snmp.set("location", spec.location, "location");
  },
  delete: ownedNodesOnly,
  unsupported: { communities: "a Junos community is a list key, and a secret cannot be part of a path" },
};

const LLDP = "configuration/protocols/lldp";

/** LLDP runs only on the interfaces that it lists. */
function hasActivePort(lldp: ConfigNode): boolean {
  return lldp.entries("interface").some((port) => !port.exists("disable"));
}

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = root.at(LLDP);
    if (!lldp.exists()) return [];
    const disabled = lldp.entries("interface").filter((port) => port.key !== "all" && port.exists("disable"));
    const obstacle = inheritedFrom(root, lldp, ["disable", "interface"]);
    const fields = {
      enabled: !lldp.exists("disable") && hasActivePort(lldp),
      interval: lldp.number("advertisement-interval"),
      disabledInterfaces: disabled.length > 0 ? disabled.map(({ key }) => resourceName(key)) : undefined,
    };
    return [described(lldpKind, { subject: named(""), nodes: [lldp], obstacle }, fields)];
  },
  ensure({ root, spec, existing }) {
    const lldp = root.at(LLDP);
    if (spec.enabled || lldp.exists("disable") || existing?.spec?.enabled !== false)
      lldp.toggle("disable", !spec.enabled, "enabled");
    const all = lldp.for("enabled").at("interface", "all");
    if (spec.enabled && (!hasActivePort(lldp) || (all.exists() && !all.exists("disable"))))
      all.create().remove("disable");
    lldp.set("advertisement-interval", spec.interval, "interval");
    for (const name of spec.disabledInterfaces ?? []) {
      const port = lldp.for("disabledInterfaces").at("interface", lldp.spelledKey("interface", name, resourceName));
      port.create().set("disable", true);
    }
  },
  delete: ownedNodesOnly,
  notes: { enabled: "interface all, unless LLDP lists its ports" },
};

const BANNERS = [
  ["login", "message"],
  ["motd", "announcement"],
] as const;

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const login = root.at(LOGIN);
    const present = BANNERS.filter(([, leaf]) => login.exists(leaf));
    const nodes = present.map(([, leaf]) => login.at(leaf));
    const fields = Object.fromEntries(present.map(([field, leaf]) => [field, unescaped(login.value(leaf) ?? "")]));
    return nodes.length === 0
      ? []
      : [described(bannerKind, { subject: named(""), nodes, obstacle: undefined }, fields)];
  },
  ensure({ root, spec }) {
    const login = root.at(LOGIN);
    for (const [field, leaf] of BANNERS) {
      const escaped = spec[field]?.replaceAll("\\", "\\\\").replaceAll("\n", "\\n");
      if (escaped !== undefined) login.set(leaf, login.spelled(leaf, escaped, unescaped), field);
    }
  },
  delete: ownedNodesOnly,
};

/** Junos stores a line break as `\n`. */
function unescaped(text: string): string {
  return text.replaceAll(/\\([n\\'"])/gu, (_, escaped: string) => (escaped === "n" ? "\n" : escaped)).trimEnd();
}
