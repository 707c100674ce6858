import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { SnmpSpec } from "../../../kinds/management.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { INSTANCE } from "../network.ts";
import { isEnabled } from "../values.ts";
import { SYSTEM } from "../system.ts";

const INFORMATION = plainFields({ contact: textLeaf("contact"), location: textLeaf("location") });

export const snmpCapability: Capability<SnmpSpec> = {
  read({ root }) {
    const information = root.at(`${SYSTEM}/information`);
    const entries = [...communityEntries(root).values()];
    const communities = entries.flatMap((entry) => {
      const secret = entry.secret("community");
      return secret === undefined ? [] : [{ name: entry.key, secret }];
    });
    const spec = {
      ...INFORMATION.read(information),
      communities: communities.length > 0 ? communities : undefined,
    };
    const nodes = [information.at("contact"), information.at("location"), ...entries].filter((node) => node.exists());
    const reason = unreadCommunities(root.at(`${SYSTEM}/snmp`), entries.length);
    if (reason === undefined) return nodes.length > 0 ? [{ spec, nodes }] : [];
    if (nodes.length > 0) return [{ spec, nodes, unreadFields: { communities: reason } }];
    return [{ name: "", nodes: [root.at(`${SYSTEM}/snmp`)], reason }];
  },
  ensure({ root, spec }) {
    INFORMATION.write(root.at(`${SYSTEM}/information`), spec);
    const present = communityEntries(root.for("communities"));
    for (const { name, secret } of spec.communities ?? [])
      (present.get(name) ?? newCommunity(root.for("communities"), name)).create().item().set("community", secret);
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

function unreadCommunities(snmp: ConfigNode, names: number): string | undefined {
  if (snmp.exists("community")) return "it has a community outside an access group";
  const all = snmp
    .entries("access-group")
    .filter(isEnabled)
    .flatMap((group) => group.entries("community-entry"));
  return all.length > names ? "two access groups have a community-entry of the same name" : undefined;
}

function newCommunity(root: ConfigNode, name: string): ConfigNode {
  const snmp = root.at(`${SYSTEM}/snmp`);
  const runsElsewhere = snmp.entries("network-instance").some((each) => each.key !== "mgmt" && isEnabled(each));
  if (!runsElsewhere && root.at(INSTANCE, "mgmt").exists())
    snmp.at("network-instance", "mgmt").share().share("admin-state", "enable");
  const group = snmp.at("access-group", "tenure").share().share("security-level", "no-auth-no-priv");
  return group.at("community-entry", name);
}
