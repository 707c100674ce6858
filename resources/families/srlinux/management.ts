/** User, SNMP, LLDP and Banner. */
import { type Capability, ownedNodesOnly } from "../../family.ts";
import type { BannerSpec, LldpSpec, SnmpSpec, UserSpec } from "../../kinds/management.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { INSTANCE, INTERFACE } from "./network.ts";
import { adminState, isEnabled } from "./values.ts";
import { common } from "../../mapping/common-value.ts";

const SYSTEM = "srl_nokia-system:system";
const AUTHENTICATION = `${SYSTEM}/aaa/authentication`;
const BANNERS = ["login", "motd"] as const;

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
      return { spec, nodes: [user] };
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
    for (const key of spec.sshKeys ?? []) user.set("ssh-key", key, "sshKeys");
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

export const snmpCapability: Capability<SnmpSpec> = {
  read({ root }) {
    const information = root.at(`${SYSTEM}/information`);
    const entries = [...communityEntries(root).values()];
    const communities = entries.flatMap((entry) => {
      const secret = entry.secret("community");
      return secret === undefined ? [] : [{ name: entry.key, secret }];
    });
    const spec = {
      contact: information.value("contact"),
      location: information.value("location"),
      communities: communities.length > 0 ? communities : undefined,
    };
    const nodes = [information.at("contact"), information.at("location"), ...entries].filter((node) => node.exists());
    return nodes.length > 0 ? [{ spec, nodes }] : [];
  },
  ensure({ root, spec }) {
    root.set(`${SYSTEM}/information/contact`, spec.contact, "contact");
    root.set(`${SYSTEM}/information/location`, spec.location, "location");
    const present = communityEntries(root.for("communities"));
    for (const { name, secret } of spec.communities ?? [])
      (present.get(name) ?? newCommunity(root.for("communities"), name)).create().set("community", secret);
  },
  exclusive({ root }) {
    const snmp = root.at(`${SYSTEM}/snmp`);
    for (const group of [snmp.at("access-group", "tenure"), ...snmp.entries("access-group")])
      group.exclusive(["community-entry"]);
  },
  delete: ownedNodesOnly,
  notes: { communities: "in access group tenure; starts the agent in mgmt if it runs nowhere" },
};

function communityEntries(root: ConfigNode): Map<string, ConfigNode> {
  const groups = root.entries(`${SYSTEM}/snmp/access-group`).filter(isEnabled);
  return new Map(groups.flatMap((group) => group.entries("community-entry")).map((entry) => [entry.key, entry]));
}

function newCommunity(root: ConfigNode, name: string): ConfigNode {
  const snmp = root.at(`${SYSTEM}/snmp`);
  const runsElsewhere = snmp.entries("network-instance").some((each) => each.key !== "mgmt" && isEnabled(each));
  if (!runsElsewhere && root.at(INSTANCE, "mgmt").exists())
    snmp.at("network-instance", "mgmt").share().share("admin-state", "enable");
  const group = snmp.at("access-group", "tenure").share().share("security-level", "no-auth-no-priv");
  return group.at("community-entry", name);
}

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = root.at(`${SYSTEM}/lldp`);
    const disabled = lldp.entries("interface").filter((port) => !isEnabled(port));
    const interval = lldp.number("hello-timer");
    const spec = {
      enabled: isEnabled(lldp),
      interval: interval !== undefined && interval >= 5 && interval <= 32_768 ? interval : undefined,
      disabledInterfaces: disabled.length > 0 ? disabled.map(({ key }) => key) : undefined,
    };
    return lldp.exists() ? [{ spec, nodes: [lldp] }] : [];
  },
  ensure({ root, spec }) {
    const lldp = root.at(`${SYSTEM}/lldp`).share();
    lldp.set("admin-state", adminState(spec.enabled), "enabled");
    lldp.set("hello-timer", spec.interval, "interval");
    for (const name of spec.disabledInterfaces ?? []) {
      root.for("disabledInterfaces").at(INTERFACE, name).require(`interface ${name}`);
      lldp.for("disabledInterfaces").at("interface", name).share().set("admin-state", "disable");
    }
  },
  delete: ownedNodesOnly,
};

export const bannerCapability: Capability<BannerSpec> = {
  read({ root }) {
    const leafs = BANNERS.map((field) => root.at(`${SYSTEM}/banner/${field}-banner`));
    const [login, motd] = leafs.map((leaf) =>
      leaf.value("")?.trimEnd() === "" ? undefined : leaf.value("")?.trimEnd(),
    );
    return (login ?? motd) === undefined
      ? []
      : [{ spec: { login, motd }, nodes: leafs.filter((leaf) => leaf.exists()) }];
  },
  ensure({ root, spec }) {
    for (const field of BANNERS) {
      const [path, text] = [`${SYSTEM}/banner/${field}-banner`, spec[field]];
      if (text !== undefined)
        root.set(
          path,
          root.spelled(path, text, (each) => each.trimEnd()),
          field,
        );
    }
  },
  delete: ownedNodesOnly,
};
