/** Cisco's platforms are known by their deviations from OpenConfig. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import type { Platform } from "../../mapping/distances.ts";
import { isEos } from "./network.ts";

export function platformOf(root: ConfigNode): Platform | undefined {
  if (isEos(root)) return "EOS";
  if (root.hasModule(/^(?:cisco-xr-openconfig|Cisco-IOS-XR)-/u)) return "IOS-XR";
  return root.hasModule(/^(?:cisco-nx-openconfig|Cisco-NX-OS)-/u) ? "NX-OS" : undefined;
}
