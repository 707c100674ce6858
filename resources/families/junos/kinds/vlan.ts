import type { Capability, ResourceRequest } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { type VlanSpec, vlanKind } from "../../../kinds/network.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { described } from "../reading.ts";
import { INSTANCE, allVlans, findVlan, macVrfOf } from "../network.ts";
import { onlyInGroups } from "../system.ts";

export const vlanCapability: Capability<VlanSpec> = {
  read({ root }) {
    const known = allVlans(root);
    const paths = new Set(known.map(({ text }) => text));
    return [
      ...known.map((vlan) => {
        const id = vlan.number("vlan-id");
        const obstacle = id === undefined ? "it has no single VLAN ID" : undefined;
        const name = macVrfOf(vlan) === undefined ? vlan.key : /^[!-~]+$/u.exec(vlan.value("description") ?? "")?.[0];
        return described(vlanKind, { subject: named(String(id ?? vlan.key)), nodes: [vlan], obstacle }, { id, name });
      }),
      ...onlyInGroups(root, [root.at("configuration/vlans"), "vlan"]),
      ...root.entries(INSTANCE).flatMap((instance) =>
        instance
          .entries("vlans/vlan")
          .filter(({ text }) => !paths.has(text))
          .map((vlan) => ({ ...named(vlan.key, instance.key), nodes: [vlan], reason: "it is in a routing instance" })),
      ),
    ];
  },
  ensure(request) {
    const { root, spec, existing } = request;
    const vlan = vlanEntry(request).create();
    // Another name would be another entry, without the settings of an adopted one.
    const present = existing?.spec?.name ?? findVlan(root, spec.id)?.key ?? vlan.key;
    if (macVrfOf(vlan) !== undefined) vlan.set("description", spec.name, "name");
    else if (present !== vlan.key)
      root.refuse("InvalidArgument", "name", `Junos identifies a VLAN by its name, and this one exists as ${present}`);
    const id = vlan.value("vlan-id");
    if (vlan.at("vlan-id").isUnowned && id !== String(spec.id))
      root.warn("id", `${vlan.key} exists as VLAN ${id ?? ""}; its ports move to VLAN ${String(spec.id)}`);
    vlan.set("vlan-id", spec.id, "id");
  },
  delete: (request) => [vlanEntry(request)],
  notes: { name: "default vlanID; in a MAC-VRF, the description" },
};

function vlanEntry({ root, spec }: ResourceRequest<VlanSpec>): ConfigNode {
  const present = findVlan(root, spec.id);
  if (present !== undefined && macVrfOf(present) !== undefined) return present;
  return root
    .at("configuration/vlans")
    .for("name")
    .at("vlan", spec.name ?? present?.key ?? `vlan${String(spec.id)}`);
}
