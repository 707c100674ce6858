import { IP_VERSIONS, type IpVersion } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { native } from "./native.ts";

/** A `vrf definition`, or an older `ip vrf`. `versions` are the address families that its user needs. */
export function requireVrf(root: ConfigNode, vrf: string, versions: readonly IpVersion[] = IP_VERSIONS): ConfigNode {
  const config = native(root).for("vrf");
  return config
    .at(config.at("ip/vrf", vrf).exists() ? "ip/vrf" : "vrf/definition", vrf)
    .require(`VRF ${vrf}`, ...versions.map((version) => `address-family/${version}`));
}
