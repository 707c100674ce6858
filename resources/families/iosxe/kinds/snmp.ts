import type { Capability } from "../../../family.ts";
import { type SnmpSpec, snmpKind } from "../../../kinds/management.ts";
import { textLeaf } from "../../../mapping/plain-fields.ts";
import { textLeafs } from "../../../mapping/text-leafs.ts";

const leaf = (name: string): string => `Cisco-IOS-XE-native:native/snmp-server/Cisco-IOS-XE-snmp:${name}|${name}`;

export const snmpCapability: Capability<SnmpSpec> = {
  ...textLeafs(snmpKind, { contact: leaf("contact"), location: leaf("location") }, textLeaf),
  unsupported: { communities: "the community is a list key, which cannot be kept secret" },
};
