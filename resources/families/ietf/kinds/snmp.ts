import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type SnmpSpec, snmpKind } from "../../../kinds/management.ts";
import { checked, unlessEmpty } from "../../../mapping/whole-objects.ts";
import { SYSTEM } from "../system.ts";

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
