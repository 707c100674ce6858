import type { Capability } from "../../../family.ts";
import { type SnmpSpec, snmpKind } from "../../../kinds/management.ts";
import { textLeaf } from "../../../mapping/plain-fields.ts";
import { textLeafs } from "../../../mapping/text-leafs.ts";
import { withGroupLeafs } from "../system.ts";

const SNMP = "configuration/snmp";
const LEAFS = { contact: "contact", location: "location" };

const own = textLeafs(snmpKind, { contact: `${SNMP}/contact`, location: `${SNMP}/location` }, textLeaf);

export const snmpCapability: Capability<SnmpSpec> = {
  ...own,
  read: (request) => withGroupLeafs(request.root, [request.root.at(SNMP), LEAFS], own.read(request)),
  unsupported: { communities: "a Junos community is a list key, and a secret cannot be part of a path" },
};
