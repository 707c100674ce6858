import { type Capability, ownedNodesOnly } from "../../family.ts";
import { splitPrefix } from "../../kinds/fields.ts";
import { type InterfaceSpec, type Switchport, carriedVlans, isRouted, splitName } from "../../kinds/interface.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { configSchema } from "./config.ts";
import { isSwitch, native, typeAndNumber } from "./native.ts";
import { requireVrf } from "./network.ts";
import { interfaceStatus } from "./status.ts";

const SWITCHPORT = "switchport-conf/switchport";

export const interfaceCapability: Capability<InterfaceSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const { port: portName, unit } = splitName(spec.name);
    const [type, number] = typeAndNumber(unit === 0 ? portName : spec.name);
    const interfaces = native(root).at("interface").for("name");
    if (type === "" || !interfaces.supports(type)) {
      root.refuse(
        "InvalidArgument",
        "name",
        "expected a full interface name, such as GigabitEthernet1/0/1 or Loopback0",
      );
      return;
    }
    const port = interfaces.at(type, number).share();
    const isPort = unit === 0 && /Ethernet$|GigE$|^Port-channel$/u.test(type);
    port.set("description", spec.description, "description");
    port.toggle("shutdown", !spec.enabled, "enabled");
    port.set(isPort ? "mtu" : "ip/mtu", spec.mtu, "mtu");
    if (!isPort && spec.ipv6.length > 0) port.set("ipv6/mtu", spec.mtu, "mtu");
    if (unit === 0) port.set("load-interval", configSchema.parse(request.providerConfig).loadInterval);
    else
      port
        .for("vlan")
        .share("encapsulation/dot1Q/vlan-id", spec.vlan ?? port.value("encapsulation/dot1Q/vlan-id") ?? unit);
    // The management port of a switch, 0/0, has no switchport command.
    if (isPort && isRouted(spec) && (port.exists(SWITCHPORT) || (isSwitch(request) && number !== "0/0")))
      port.share(SWITCHPORT, false);
    if (spec.switchport !== undefined) setSwitchport(port.for("switchport"), spec.switchport);
    if (spec.vrf !== undefined) requireVrf(root, spec.vrf);
    port.set("vrf/forwarding", spec.vrf, "vrf");
    setAddresses(port, spec);
  },
  delete: ownedNodesOnly,
  status: interfaceStatus,
};

function setAddresses(port: ConfigNode, spec: InterfaceSpec): void {
  const ipv4 = port.for("ipv4").at("ip/address");
  for (const [index, { address, length }] of spec.ipv4.map(splitPrefix).entries()) {
    const entry = index === 0 ? ipv4.at("primary") : ipv4.at("secondary", address).create();
    if (index === 0) entry.set("address", address);
    else entry.set("secondary", true);
    entry.set("mask", netmask(length));
  }
  const ipv6 = port.for("ipv6").at("ipv6/address");
  for (const prefix of spec.ipv6) {
    if (prefix.startsWith("fe80:"))
      ipv6.at("link-local-address", splitPrefix(prefix).address).create().set("link-local", true);
    // The key is a plain string, and IOS prints addresses in upper case.
    else ipv6.at("prefix-list", prefix.toUpperCase()).create();
  }
}

function netmask(length: number): string {
  return [0, 8, 16, 24].map((offset) => 256 - 2 ** (8 - Math.min(Math.max(length - offset, 0), 8))).join(".");
}

function setSwitchport(port: ConfigNode, switchport: Switchport): void {
  if (port.exists(SWITCHPORT)) port.share(SWITCHPORT, true);
  const config = port.firstOf("switchport-config/switchport", "switchport");
  config.at(`mode/${switchport.mode}`).create();
  if (switchport.mode === "access") config.set("access/vlan/vlan", switchport.vlan);
  else {
    config
      .at("trunk/allowed")
      .firstOf("vlan-v2/vlan-choices/vlans", "vlan/vlans")
      .set("", vlanRanges(carriedVlans(switchport)));
    config
      .at("trunk/native")
      .firstOf("vlan/vlan-id", "vlan-id/vlan-id", "vlan-config/vlan-id", "vlan")
      .set("", switchport.nativeVlan);
  }
}

/** As IOS prints it: three or more consecutive IDs form a range. */
function vlanRanges(sorted: readonly number[]): string {
  const runs: number[][] = [];
  for (const id of sorted) {
    const run = runs.at(-1);
    if (run?.at(-1) === id - 1) run.push(id);
    else runs.push([id]);
  }
  return runs.map((run) => (run.length > 2 ? [run[0], run.at(-1)].join("-") : run.join(","))).join(",");
}
