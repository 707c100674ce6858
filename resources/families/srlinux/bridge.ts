/** Finds the MAC-VRF of a VLAN or EVPNInstance. The model gives a MAC-VRF no VLAN ID, so documents may state its name. */
import type { Bridge, ResourceRequest } from "../../family.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { refuseRename } from "../../mapping/stated-names.ts";
import { INSTANCE, Instances, bridgeName, claimedId, configuredId, isBridge, statedBridges } from "./network.ts";

export const NO_INSTANCE = { instance: "an SR Linux MAC-VRF is the bridge itself; give bridge" };

type Request = ResourceRequest<{ readonly bridge?: string | undefined }>;

export function bridgesOf(root: ConfigNode): Bridge[] {
  const instances = new Instances(root);
  return instances.bridges.map((each) => ({
    name: each.key,
    vlan: instances.claimOf(each),
    isUnowned: each.isUnowned,
  }));
}

/** `found` names a MAC-VRF that is the VLAN already, although the resource's own object does not exist. */
export function bridgeFor({ root, spec, present, previous }: Request, id: number, found?: string): ConfigNode {
  const statedElsewhere = statedBridges(root, id).find((name) => name !== spec.bridge);
  const known = present?.spec?.bridge ?? found ?? statedElsewhere;
  refuseRename(root, "bridge", { stated: spec.bridge, present: known });
  const bridge = root.at(INSTANCE, known ?? spec.bridge ?? bridgeName(id));
  const claim = claimedId(root, bridge) ?? id;
  if (claim !== id) root.refuse("InvalidArgument", "bridge", `MAC-VRF ${bridge.key} is VLAN ${String(claim)}`);
  if (isOtherInstance(bridge)) root.refuse("InvalidArgument", "bridge", `network instance ${bridge.key} is no MAC-VRF`);
  const dropsName = previous?.bridge !== undefined && spec.bridge === undefined;
  if (dropsName && configuredId(root, bridge) === undefined)
    root.refuse("InvalidArgument", "bridge", `no tag identifies MAC-VRF ${bridge.key}; keep bridge in the document`);
  return bridge;
}

/** An existing instance without `type` is a default one. */
function isOtherInstance(instance: ConfigNode): boolean {
  return instance.exists("type") ? !isBridge(instance) : instance.key === "default" || instance.isUnowned;
}

/** The document relied on a tag that its MAC-VRF no longer has. */
export function hasLostBridge({ spec, previous, present }: Request): boolean {
  return present === undefined && previous !== undefined && spec.bridge === undefined;
}

/** A new MAC-VRF must not replace the one that the service has, which is one of `bridges`. */
export function refuseReplacement(root: ConfigNode, id: number, bridges: readonly ConfigNode[]): void {
  const names = bridges.map(({ key }) => key).join(" or ");
  const problem = `no MAC-VRF is identified by tag ${String(id)} any more, so the put could delete ${names}`;
  root.refuse("InvalidArgument", "bridge", `${problem}; give its name as bridge`);
}
