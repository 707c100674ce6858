import { type Capability, type ResourceRequest, ownedNodesOnly } from "../../family.ts";
import { IP_VERSIONS } from "../../kinds/fields.ts";
import type { VrfSpec } from "../../kinds/network.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { bgpGlobal, bgpName } from "./bgp.ts";
import { sharedEntry } from "./entries.ts";
import { INSTANCES, networkInstance } from "./network.ts";

const TARGETS = "inter-instance-policies/import-export-policy/config";
const TARGET_NOTE = "needs import-export-policy, or on EOS a BGP process";

export const vrfCapability: Capability<VrfSpec> = {
  ensure(request) {
    const { root, spec } = request;
    const vrf = sharedEntry(root.at(INSTANCES).for("name"), "network-instance", { name: spec.name });
    vrf.share("config/type", "L3VRF");
    if (vrf.supports("config/enabled-address-families"))
      for (const version of IP_VERSIONS) vrf.share("config/enabled-address-families", version.toUpperCase());
    vrf.set("config/description", spec.description, "description");
    vrf.set("config/route-distinguisher", spec.routeDistinguisher, "routeDistinguisher");
    const isInBgp = !vrf.supports(TARGETS) && vrf.supports("protocols/protocol/bgp/global/vpn-ipv4");
    for (const direction of ["import", "export"] as const) {
      const field = `${direction}Target` as const;
      if (!isInBgp) vrf.set(`${TARGETS}/${direction}-route-target`, spec[field], field);
      else if (spec[field] !== undefined) {
        const global = bgpOfVrf(request, vrf, field);
        for (const version of IP_VERSIONS) global.set(`vpn-${version}/${direction}-target`, spec[field], field);
      }
    }
  },
  delete: ownedNodesOnly,
  notes: { importTarget: TARGET_NOTE, exportTarget: TARGET_NOTE },
};

/** EOS keeps route targets in the VRF's BGP instance, which must have the AS number of the default instance. */
function bgpOfVrf(request: ResourceRequest<VrfSpec>, vrf: ConfigNode, field: string): ConfigNode {
  const global = bgpGlobal(vrf.for(field), request);
  // Depending on the number would form a cycle with the BGP resource of this VRF.
  if (global.exists("config/as")) global.share("config/as", global.value("config/as"));
  else {
    const main = networkInstance(request, undefined).for(field);
    const asn = main.at("protocols/protocol", "BGP", bgpName(main, request)).at("bgp/global/config/as");
    if (asn.exists()) global.set("config/as", asn.value(""));
    else asn.waitFor("BGP");
  }
  return global;
}
