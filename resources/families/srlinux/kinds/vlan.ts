import type { Capability, Found, ResourceRequest, Unread } from "../../../family.ts";
import type { VlanSpec } from "../../../kinds/network.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { INSTANCE, Instances, ambiguity, bridgeName } from "../network.ts";

/** SR Linux has no device-wide VLANs. A VLAN is a MAC-VRF that bridged subinterfaces join. */
export const vlanCapability: Capability<VlanSpec> = {
  read({ root }) {
    const instances = new Instances(root);
    return instances.bridges.map((bridge): Found<VlanSpec> | Unread => {
      const [id, claim] = [instances.idOf(bridge), instances.claimOf(bridge)];
      const nodes = [bridge];
      if (id !== undefined)
        return { spec: { id, name: /^[!-~]+$/u.exec(bridge.value("description") ?? "")?.[0] }, nodes };
      if (claim === undefined || instances.candidates(claim).length === 1)
        return {
          name: `MAC-VRF ${bridge.key}`,
          nodes,
          reason: "neither its name nor its tags give it a VLAN ID of its own",
        };
      return { name: String(claim), nodes, reason: ambiguity(claim, instances.candidates(claim)) };
    });
  },
  ensure(request) {
    const { root, spec, existing, previous, present } = request;
    if (present === undefined && previous !== undefined) refuseReplacement(request);
    if (existing !== undefined && existing.spec === undefined)
      root.refuse("InvalidArgument", "id", ambiguity(spec.id, new Instances(root).candidates(spec.id)));
    const bridge = bridgeOf(request).create();
    bridge.set("type", "mac-vrf");
    bridge.set("description", spec.name, "name");
  },
  delete: (request) => [bridgeOf(request)],
  notes: { id: "the MAC-VRF with that tag, else vlan-ID", name: "as description" },
};

function bridgeOf({ root, spec, existing }: ResourceRequest<VlanSpec>): ConfigNode {
  return root.at(INSTANCE, existing?.nodes?.[0]?.key ?? bridgeName(spec.id));
}

/** A MAC-VRF without the ID in its name is a VLAN only while it has a tagged subinterface. A new one must not replace it. */
function refuseReplacement({ root, spec }: ResourceRequest<VlanSpec>): void {
  const untagged = new Instances(root).withoutId().filter((each) => !each.isUnowned);
  if (untagged.length === 0) return;
  // Otherwise the resource is mapped again without them.
  for (const bridge of untagged) bridge.keepPresent("type");
  const problem = `no MAC-VRF is identified by tag ${String(spec.id)} any more, so the put could delete ${untagged.map(({ key }) => key).join(" or ")}`;
  root.refuse("InvalidArgument", "id", `${problem}; end this service with tenure service remove --keep`);
}
