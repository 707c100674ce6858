import type { Capability } from "../../../family.ts";
import { type SnmpSpec, snmpKind } from "../../../kinds/management.ts";
import { textLeaf } from "../../../mapping/plain-fields.ts";
import { textLeafs } from "../../../mapping/text-leafs.ts";
import { SYSTEM } from "../system.ts";

export const snmpCapability: Capability<SnmpSpec> = {
  ...textLeafs(snmpKind, { contact: `${SYSTEM}/contact`, location: `${SYSTEM}/location` }, textLeaf),
  unsupported: {
    communities: "RFC 7407 makes a community's security name a secret, so its access rights cannot be checked",
  },
};
