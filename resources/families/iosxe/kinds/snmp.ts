import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { SnmpSpec } from "../../../kinds/management.ts";
import { native } from "../native.ts";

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
