import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type LldpSpec, lldpKind } from "../../../kinds/management.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { described, inGroups, inheritedFrom, resourceName } from "../reading.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const LLDP = "configuration/protocols/lldp";

/** LLDP runs only on the interfaces that it lists. */
function hasActivePort(lldp: ConfigNode): boolean {
  return lldp.entries("interface").some((port) => !port.exists("disable"));
}

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = root.at(LLDP);
    const disabled = lldp.entries("interface").filter((port) => port.key !== "all" && port.exists("disable"));
    const obstacle = inheritedFrom(root, lldp, ["disable", "interface"]);
    if (!lldp.exists())
      return obstacle === undefined ? [] : [{ name: "", nodes: inGroups(root, lldp), reason: obstacle }];
    const fields = {
      enabled: !lldp.exists("disable") && hasActivePort(lldp),
      interval: lldp.number("advertisement-interval"),
      disabledInterfaces: disabled.length > 0 ? disabled.map(({ key }) => resourceName(key)) : undefined,
    };
    const interval = inheritedFrom(root, lldp, ["advertisement-interval"]);
    return [unreadIfAbsent(described(lldpKind, { subject: named(""), nodes: [lldp], obstacle }, fields), { interval })];
  },
  ensure({ root, spec, existing }) {
    const lldp = root.at(LLDP);
    if (spec.enabled || lldp.exists("disable") || existing?.spec?.enabled !== false)
      lldp.toggle("disable", !spec.enabled, "enabled");
    const all = lldp.for("enabled").at("interface", "all");
    const coversAll = (all.exists() && !all.exists("disable")) || (spec.enabled && !hasActivePort(lldp));
    if (spec.enabled && coversAll) all.create().remove("disable");
    else if (all.exists()) all.share();
    lldp.set("advertisement-interval", spec.interval, "interval");
    for (const name of spec.disabledInterfaces ?? []) {
      const port = lldp.for("disabledInterfaces").at("interface", lldp.spelledKey("interface", name, resourceName));
      port.share().item("disable").set("disable", true);
      // Without `all`, the entry is what makes the port run LLDP again.
      if (coversAll) port.item();
    }
  },
  delete: ownedNodesOnly,
  notes: { enabled: "interface all, unless LLDP lists its ports" },
};
