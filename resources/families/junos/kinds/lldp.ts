import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type LldpSpec, lldpKind } from "../../../kinds/management.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { described, inheritedFrom, resourceName } from "../reading.ts";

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
