import type { ConfigNode } from "../../mapping/config-node.ts";
import { native } from "./native.ts";

/** A `vrf definition`, or an older `ip vrf`. */
export function requireVrf(root: ConfigNode, vrf: string): ConfigNode {
  const config = native(root).for("vrf");
  return config
    .at(config.at("ip/vrf", vrf).exists() ? "ip/vrf" : "vrf/definition", vrf)
    .require(`VRF ${vrf}`, "address-family/ipv4", "address-family/ipv6");
}
