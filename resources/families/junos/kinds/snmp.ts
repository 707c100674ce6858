import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type SnmpSpec, snmpKind } from "../../../kinds/management.ts";
import { described } from "../reading.ts";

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
