/** The model names of Oxidized and the device types of RANCID. */

export interface RouterModel {
  /** The label `platform`. Absent if the name covers several. */
  readonly platform?: string;
  /** Absent: chosen by the device's version. */
  readonly profile?: string;
  /** Tenure reads it over NETCONF or gNMI. */
  readonly hasYang?: boolean;
}

const MODELS: readonly (readonly [names: string, model: RouterModel])[] = [
  ["ios iosxe", { platform: "ios", profile: "cisco-ios-cli" }],
  ["nxos cisco-nx", { platform: "nxos", profile: "cisco-nxos-cli" }],
  ["iosxr cisco-xr ios-xr ios-xr7 ios-exr cisco-ncs", { platform: "iosxr", profile: "cisco-iosxr-cli" }],
  ["asa", { platform: "asa", profile: "cisco-asa-cli" }],
  ["eos arista", { platform: "eos", profile: "arista-eos-cli" }],
  ["frr", { platform: "frr", profile: "frr" }],
  ["fortios fortigate fortigate-full", { platform: "fortios", profile: "fortinet-fortios-cli" }],
  ["panos paloalto paloaltoxml", { platform: "panos", profile: "paloalto-panos-cli" }],
  ["aoscx", { platform: "aoscx", profile: "aruba-aoscx-cli" }],
  ["procurve hp", { platform: "aoss", profile: "aruba-aoss-cli" }],
  ["comware h3c", { platform: "comware", profile: "hpe-comware-cli" }],
  ["vrp", { platform: "vrp", profile: "huawei-vrp-cli" }],
  ["os10 dnos10", { platform: "os10", profile: "dell-os10-cli" }],
  ["xos extreme", { platform: "exos", profile: "extreme-exos-cli" }],
  ["fastiron", { platform: "icx", profile: "ruckus-icx-cli" }],
  ["routeros routeros-terse routeros-verbose mikrotik", { platform: "routeros", profile: "mikrotik-routeros-cli" }],
  ["junos junos-evo juniper juniper-srx", { platform: "junos", hasYang: true }],
  ["sros sros-md srosmd timos", { platform: "sros", hasYang: true }],
  ["srlinux", { platform: "srlinux", hasYang: true }],
  // RANCID's `cisco` is also an ASA, and the others are also NetIron routers.
  ["cisco foundry ironware", {}],
];

const BY_NAME = new Map(MODELS.flatMap(([names, model]) => names.split(" ").map((name) => [name, model] as const)));

export function routerModel(name: string | undefined): RouterModel | undefined {
  return BY_NAME.get(name?.toLowerCase() ?? "");
}
