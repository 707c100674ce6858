/** A Junos leaf with one VLAN-aware MAC-VRF. Each VLAN has a VNI with its own route target, and a gateway. */
import { fileURLToPath } from "node:url";
import type { YangSource } from "../../model/yang/compile-yang.ts";
import { readModules } from "../../simulator/simulator-config.ts";

/** A VLAN, an EVPNInstance and an Interface. */
export const OBJECTS_OF_VLAN = 3;

/** The small modules of the tests. */
export function leafModules(): Promise<readonly YangSource[]> {
  return readModules([fileURLToPath(new URL("../../test/support/resources/modules/junos", import.meta.url))]);
}

/** No two leafs have the same route targets or addresses. */
export function leafConfiguration(leaf: number, vlans: number): string {
  const ids = Array.from({ length: vlans }, (_, index) => index + 2);
  const forEach = (entry: (id: number) => string): string => ids.map(entry).join("");
  const loopback = unit(0, `192.0.2.${leaf}/32`);
  const gateways = forEach((id) => unit(id, `${10 + leaf}.${id >> 8}.${id & 255}.1/24`));
  const bridges = forEach(
    (id) =>
      `<vlan><name>v${id}</name><vlan-id>${id}</vlan-id><l3-interface>irb.${id}</l3-interface>` +
      `<vxlan><vni>${10_000 + id}</vni></vxlan></vlan>`,
  );
  const targets = forEach(
    (id) =>
      `<vni><name>${10_000 + id}</name><vrf-target><community>target:${64_500 + leaf}:${id}</community></vrf-target></vni>`,
  );
  const instance =
    "<name>e</name><instance-type>mac-vrf</instance-type><service-type>vlan-aware</service-type>" +
    "<vtep-source-interface><interface-name>lo0.0</interface-name></vtep-source-interface>" +
    `<route-distinguisher><rd-type>192.0.2.${leaf}:1</rd-type></route-distinguisher>` +
    `<vrf-target><community>target:64500:1</community></vrf-target><vlans>${bridges}</vlans>` +
    `<protocols><evpn><encapsulation>vxlan</encapsulation><vni-options>${targets}</vni-options></evpn></protocols>`;
  const advertising = forEach((id) => `<interface><name>irb.${id}</name></interface>`);
  const content = [
    part(
      "interfaces",
      `<interface><name>lo0</name>${loopback}</interface><interface><name>irb</name>${gateways}</interface>`,
    ),
    part("routing-instances", `<instance>${instance}</instance>`),
    part("protocols", `<router-advertisement>${advertising}</router-advertisement>`),
  ];
  return part("configuration", content.join(""), "root");
}

function unit(number: number, address: string): string {
  return `<unit><name>${number}</name><family><inet><address><name>${address}</name></address></inet></family></unit>`;
}

function part(name: string, content: string, module = name): string {
  return `<${name} xmlns="http://yang.juniper.net/junos-qfx/conf/${module}">${content}</${name}>`;
}
