import { type Capability, ownedNodesOnly } from "../../../family.ts";
import type { VrfSpec } from "../../../kinds/network.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { plainFields, textLeaf } from "../../../mapping/plain-fields.ts";
import { INSTANCE, isBridge } from "../network.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";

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
        const pair = (path: string): string | undefined =>
          /^(?:target:)?([\d.]+:\d+)$/u.exec(vpn.value(path) ?? "")?.[1];
        const spec = {
          name: vrf.key,
          ...PLAIN.read(vrf),
          routeDistinguisher: pair("route-distinguisher/rd"),
          importTarget: pair("route-target/import-rt"),
          exportTarget: pair("route-target/export-rt"),
        };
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
    const vpn = (field: string): ConfigNode => vpnOf(vrf.for(field));
    vpn("routeDistinguisher").set("route-distinguisher/rd", spec.routeDistinguisher);
    for (const direction of ["import", "export"] as const) {
      const target = spec[`${direction}Target`];
      if (target !== undefined) vpn(`${direction}Target`).set(`route-target/${direction}-rt`, `target:${target}`);
    }
  },
  delete: ownedNodesOnly,
};
