import type { Capability, ResourceRequest } from "../../../family.ts";
import type { VlanSpec } from "../../../kinds/network.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { native } from "../native.ts";

export const vlanCapability: Capability<VlanSpec> = {
  read: ({ root }) =>
    native(root)
      .entries("vlan/vlan-list")
      .map((vlan) =>
        /^\d+$/u.test(vlan.key)
          ? { spec: { id: Number(vlan.key), name: vlan.value("name") }, nodes: [vlan] }
          : { name: vlan.key, nodes: [vlan], reason: "it is a range of VLANs" },
      ),
  ensure(request) {
    vlanEntry(request).create().set("name", request.spec.name, "name");
  },
  delete: (request) => [vlanEntry(request)],
  notes: { id: "needs VTP mode transparent or off" },
};

function vlanEntry({ root, spec }: ResourceRequest<VlanSpec>): ConfigNode {
  return native(root).at("vlan/vlan-list", spec.id);
}
