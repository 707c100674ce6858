/** User, SNMP, LLDP and Banner. */
import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { BannerSpec, LldpSpec, SnmpSpec, UserSpec } from "../../kinds/management.ts";
import { type ConfigNode, EXISTING_SECRET } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { allInterfaces, interfaceNamed, nameOf, native } from "./native.ts";
import { setUnlessDefault } from "./values.ts";

const DEFAULT_PRIVILEGE = 1;
const PRIVILEGES = new Map([
  ["admin", 15],
  ["read-only", DEFAULT_PRIVILEGE],
]);

export const userCapability: Capability<UserSpec> = {
  read: ({ root }) =>
    native(root)
      .entries("username")
      .map((user) => {
        const privilege = user.number("privilege") ?? DEFAULT_PRIVILEGE;
        const role = [...PRIVILEGES].find(([, level]) => level === privilege)?.[0] ?? String(privilege);
        const passwordHash = user.value("secret/encryption") === "0" ? undefined : user.secret("secret/secret");
        return { spec: { name: user.key, role, passwordHash }, nodes: [user] };
      }),
  ensure({ root, spec, existing, providerConfig }) {
    const user = userEntry(root, spec);
    const { role = "", passwordHash } = spec;
    const privilege = /^(?:\d|1[0-5])$/u.test(role) ? Number(role) : PRIVILEGES.get(role);
    if (privilege === undefined && (spec.role !== undefined || existing === undefined))
      root.refuse("InvalidArgument", "role", 'expected admin, read-only, or a privilege level from "0" to "15"');
    setUnlessDefault(user.for("role").at("privilege"), privilege, DEFAULT_PRIVILEGE);
    user.set("secret/secret", passwordHash, "passwordHash");
    if (passwordHash === undefined) return;
    // Without its type, a hash would be taken for the password.
    if (passwordHash.secretRef === EXISTING_SECRET.secretRef) {
      user.keepPresent("secret/encryption");
      return;
    }
    user.set("secret/encryption", configSchema.parse(providerConfig).secretType, "passwordHash");
    // IOS refuses a user with both a password and a secret.
    user.for("passwordHash").at("password").only();
  },
  exclusive({ root }) {
    native(root).exclusive(["username"]);
  },
  delete: ({ root, spec }) => [userEntry(root, spec)],
  unsupported: { sshKeys: "IOS-XE stores only the hash of a key" },
  notes: { role: 'privilege 15, 1, or "0" to "15"', passwordHash: "type 9, or the secretType of a providerConfig" },
};

function userEntry(root: ConfigNode, { name }: UserSpec): ConfigNode {
  return native(root).for("name").at("username", name);
}

const SNMP_FIELDS = ["contact", "location"] as const;
const snmpLeaf = (field: string): string => `snmp-server/Cisco-IOS-XE-snmp:${field}|${field}`;

export const snmpCapability: Capability<SnmpSpec> = {
  read({ root }) {
    const leafs = SNMP_FIELDS.map((field) => native(root).at(snmpLeaf(field)));
    const [contact, location] = leafs.map((leaf) => leaf.value(""));
    const nodes = leafs.filter((leaf) => leaf.exists());
    return nodes.length === 0 ? [] : [{ spec: { contact, location }, nodes }];
  },
  ensure({ root, spec }) {
    for (const field of SNMP_FIELDS) native(root).set(snmpLeaf(field), spec[field], field);
  },
  delete: ownedNodesOnly,
  unsupported: { communities: "the community is a list key, which cannot be kept secret" },
};

const LLDP_INTERVAL = 30;
const LLDP_DIRECTIONS = ["lldp/transmit", "lldp/receive"];

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = native(root).at("lldp");
    if (!lldp.supports("run")) return [];
    const ports = allInterfaces(root).filter((port) => LLDP_DIRECTIONS.every((path) => port.value(path) === "false"));
    const spec = {
      enabled: lldp.exists("run"),
      interval: lldp.supports("timer") ? (lldp.number("timer") ?? LLDP_INTERVAL) : undefined,
      disabledInterfaces: ports.length === 0 ? undefined : ports.map(nameOf),
    };
    return [{ spec, nodes: [lldp, ...ports.map((port) => port.at("lldp"))] }];
  },
  ensure({ root, spec }) {
    const lldp = native(root).at("lldp");
    lldp.toggle("run", spec.enabled, "enabled");
    setUnlessDefault(lldp.for("interval").at("timer"), spec.interval, LLDP_INTERVAL);
    for (const name of spec.disabledInterfaces ?? []) {
      const port = interfaceNamed(root, name, "disabledInterfaces")?.share();
      for (const path of LLDP_DIRECTIONS) port?.set(path, false);
    }
  },
  delete: ownedNodesOnly,
  notes: { interval: "not on 16.9" },
};

const BANNERS = ["login", "motd"] as const;
const trimmed = (text: string): string => text.trimEnd();

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const leafs = BANNERS.map((field) => native(root).at(`banner/${field}/banner`));
    const [login, motd] = leafs.map((leaf) => leaf.value("")?.trimEnd());
    const nodes = leafs.filter((leaf) => leaf.exists());
    return nodes.length === 0 ? [] : [{ spec: { login, motd }, nodes }];
  },
  ensure({ root, spec }) {
    for (const field of BANNERS) {
      const [leaf, text] = [native(root).at(`banner/${field}/banner`), spec[field]];
      if (text === undefined) continue;
      const delimiter = leaf.value("")?.trimEnd() === text ? undefined : earlyDelimiter(text);
      if (delimiter !== undefined) {
        const problem = `IOS-XE may end the banner at "${delimiter}" and run the next lines as commands`;
        root.refuse(
          "InvalidArgument",
          field,
          `${problem}; use neither ^ nor its first character again before the last line`,
        );
      }
      leaf.set("", leaf.spelled("", text, trimmed), field);
    }
  },
  delete: ownedNodesOnly,
};

/** The model calls the first character a delimiter, and the device itself delimits a banner with `^C`. */
function earlyDelimiter(text: string): string | undefined {
  const [first = "", ...rest] = text.trimStart().replace(/[^\n]*$/u, "");
  return rest.find((each) => each === first || each === "^") ?? (first === "^" ? first : undefined);
}
