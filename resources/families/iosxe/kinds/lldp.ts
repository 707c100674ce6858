import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { LldpSpec } from "../../../kinds/management.ts";
import { allInterfaces, interfaceNamed, nameOf, native } from "../native.ts";
import { setUnlessDefault } from "../values.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";

const LLDP_INTERVAL = 30;
const LLDP_HOLD_TIME = 120;
const LLDP_DIRECTIONS = ["lldp/transmit", "lldp/receive"];

export const lldpCapability: Capability<LldpSpec> = {
  read({ root }) {
    const lldp = native(root).at("lldp");
    if (!lldp.supports("run")) return [];
    const ports = allInterfaces(root).filter((port) => LLDP_DIRECTIONS.every((path) => port.value(path) === "false"));
    const spec = {
      enabled: lldp.exists("run"),
      interval: lldp.supports("timer") ? (lldp.number("timer") ?? LLDP_INTERVAL) : undefined,
      disabledInterfaces: ports.length === 0 ? undefined : ports.map(nameOf),
    };
    const nodes = [lldp, ...ports.map((port) => port.at("lldp"))];
    return [unreadIfAbsent({ spec, nodes }, { interval: "the device's modules have no timer" })];
  },
  ensure({ root, spec }) {
    const lldp = native(root).at("lldp");
    lldp.toggle("run", spec.enabled, "enabled");
    setUnlessDefault(lldp.for("interval").at("timer"), spec.interval, LLDP_INTERVAL);
    const holdTime = lldp.number("holdtime") ?? LLDP_HOLD_TIME;
    // Other platforms derive the hold time from the interval.
    if (spec.enabled && (spec.interval ?? 0) >= holdTime)
      root.warn(
        "interval",
        `neighbours forget this device after its lldp holdtime of ${String(holdTime)} s; raise that too`,
      );
    for (const name of spec.disabledInterfaces ?? []) {
      const port = interfaceNamed(root, name, "disabledInterfaces")?.share();
      for (const path of LLDP_DIRECTIONS) port?.item(path).set(path, false);
    }
  },
  delete: ownedNodesOnly,
  notes: { interval: "not on 16.9" },
};
