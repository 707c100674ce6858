import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { LldpSpec } from "../../../kinds/management.ts";
import { INTERFACE } from "../network.ts";
import { adminState, isEnabled } from "../values.ts";
import { SYSTEM } from "../system.ts";

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = root.at(`${SYSTEM}/lldp`);
    const disabled = lldp.entries("interface").filter((port) => !isEnabled(port));
    const interval = lldp.number("hello-timer");
    const spec = {
      enabled: isEnabled(lldp),
      interval: interval !== undefined && interval >= 5 && interval <= 32_768 ? interval : undefined,
      disabledInterfaces: disabled.length > 0 ? disabled.map(({ key }) => key) : undefined,
    };
    return lldp.exists() ? [{ spec, nodes: [lldp] }] : [];
  },
  ensure({ root, spec }) {
    const lldp = root.at(`${SYSTEM}/lldp`).share();
    lldp.set("admin-state", adminState(spec.enabled), "enabled");
    lldp.set("hello-timer", spec.interval, "interval");
    for (const name of spec.disabledInterfaces ?? []) {
      root.for("disabledInterfaces").at(INTERFACE, name).require(`interface ${name}`);
      lldp.for("disabledInterfaces").at("interface", name).share().item().set("admin-state", "disable");
    }
  },
  delete: ownedNodesOnly,
};
