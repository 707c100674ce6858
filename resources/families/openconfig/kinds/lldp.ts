import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { type LldpSpec, lldpKind } from "../../../kinds/management.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { sharedEntry } from "../entries.ts";
import { requireInterface } from "../references.ts";

const LLDP = "openconfig-lldp:lldp";

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = root.at(LLDP);
    if (lldp.children().length === 0) return [];
    const disabled = lldp.entries("interfaces/interface").filter((port) => port.value("config/enabled") === "false");
    const spec = {
      enabled: lldp.effective("config/enabled") === "true",
      interval: lldp.number("config/hello-timer"),
      disabledInterfaces: disabled.length === 0 ? undefined : disabled.map(({ key }) => key),
    };
    return [checked(lldpKind, spec, [lldp])];
  },
  ensure({ root, spec, existing }) {
    const lldp = root.at(LLDP);
    if (existing?.spec?.enabled !== spec.enabled || lldp.exists("config/enabled"))
      lldp.set("config/enabled", spec.enabled);
    lldp.set("config/hello-timer", spec.interval, "interval");
    for (const name of spec.disabledInterfaces ?? []) {
      requireInterface(root.for("disabledInterfaces"), name);
      sharedEntry(lldp.for("disabledInterfaces"), "interfaces/interface", { name }).item().set("config/enabled", false);
    }
  },
  delete: ownedNodesOnly,
};
