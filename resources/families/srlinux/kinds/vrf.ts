import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { VrfSpec } from "../../../kinds/network.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { INSTANCE, isBridge } from "../network.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";
import { DIRECTIONS } from "../../../kinds/bgp.ts";

const PLAIN = plainFields({ description: textLeaf("description") });

function vpnOf(vrf: ConfigNode): ConfigNode {
  return vrf.at("protocols/bgp-vpn/bgp-instance", vrf.entries("protocols/bgp-vpn/bgp-instance")[0]?.key ?? 1);
}

export const vrfCapability: Capability<VrfSpec> = {
  read: ({ root }) =>
    root
      .entries(INSTANCE)
      .filter((vrf) => vrf.key !== "default" && vrf.effective("type") === "ip-vrf")
      .map((vrf) => {
        const vpn = vpnOf(vrf);
        const spec = { name: vrf.key, ...PLAIN.read(vrf), ...readVpn(vpn) };
        const several = vrf.entries("protocols/bgp-vpn/bgp-instance").length > 1 && "it has several BGP-VPN instances";
        const [importTarget, exportTarget] = ["import-policy", "export-policy"].map((policy) =>
          vpn.children().some(({ name }) => name === policy) ? `its targets are in an ${policy}` : several,
        );
        return withUnread({ spec, nodes: [vrf] }, { routeDistinguisher: several, importTarget, exportTarget });
      }),
  ensure({ root, spec }) {
    const vrf = root.for("name").at(INSTANCE, spec.name).share().share("type", "ip-vrf");
    if (isBridge(vrf)) root.refuse("InvalidArgument", "name", `${spec.name} is a MAC-VRF; choose another name`);
    PLAIN.write(vrf, spec);
    setVpn(vpnOf(vrf.for("routeDistinguisher")), spec);
  },
  delete: ownedNodesOnly,
};

type VpnFields = Pick<VrfSpec, "routeDistinguisher" | "importTarget" | "exportTarget">;

export function readVpn(vpn: ConfigNode): VpnFields {
  const pair = (path: string): string | undefined => /^(?:target:)?([\d.]+:\d+)$/u.exec(vpn.value(path) ?? "")?.[1];
  return {
    routeDistinguisher: pair("route-distinguisher/rd"),
    importTarget: pair("route-target/import-rt"),
    exportTarget: pair("route-target/export-rt"),
  };
}

export function setVpn(vpn: ConfigNode, spec: VpnFields): void {
  vpn.set("route-distinguisher/rd", spec.routeDistinguisher, "routeDistinguisher");
  for (const direction of DIRECTIONS) {
    const target = spec[`${direction}Target`];
    vpn.set(`route-target/${direction}-rt`, target && `target:${target}`, `${direction}Target`);
  }
}
