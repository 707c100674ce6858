import { type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { areaId } from "../../../kinds/notation.ts";
import { type OspfSpec, ospfKind } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { leaveArea } from "../../../mapping/ospf-areas.ts";
import { ROUTER_ID } from "./bgp.ts";
import { type Instance, instancesOf, routingInstance } from "../network.ts";
import { type Read, described, inheritedFrom, resourceName, unitName } from "../reading.ts";

const OSPF = "protocols/ospf";
const OSPF_LEAFS = { name: ["name"], passive: ["passive"], cost: ["metric"], pointToPoint: ["interface-type"] };

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) =>
    instancesOf(root)
      .filter(({ node }) => node.entries(`${OSPF}/area`).length > 0)
      .map((instance) => readOspf(root, instance)),
  ensure({ root, spec }) {
    const instance = routingInstance(root, spec.vrf);
    const ospf = instance.for("").at(OSPF).for("areas");
    if (ospf.exists("disable")) root.refuse("InvalidArgument", "areas", "OSPF is disabled; delete its disable first");
    if (spec.routerId !== undefined) instance.for("routerId").share(ROUTER_ID, spec.routerId);
    for (const { id, interfaces } of spec.areas) {
      const area = ospf.at("area", ospf.spelledKey("area", id, areaId)).share();
      const others = ospf.entries("area").filter(({ key }) => key !== area.key);
      for (const wanted of interfaces) {
        const { name, passive, cost, pointToPoint } = wanted;
        const entryIn = (each: ConfigNode): ConfigNode =>
          each.at("interface", each.spelledKey("interface", unitName(name), unitName));
        const entry = entryIn(area);
        if (!entry.exists())
          for (const other of others.map(entryIn)) if (other.exists()) leaveArea(other, wanted, OSPF_LEAFS);
        if (entry.exists("disable")) entry.remove("disable");
        entry.create().toggle("passive", passive, "areas");
        entry.set("metric", cost);
        if (pointToPoint === true) entry.set("interface-type", "p2p");
        else if (pointToPoint === false && entry.value("interface-type") === "p2p") entry.remove("interface-type");
      }
    }
  },
  delete: ownedNodesOnly,
  notes: { routerId: "shared with BGP" },
};

function readOspf(root: ConfigNode, { node, vrf }: Instance): Read<OspfSpec> {
  const ospf = node.at(OSPF);
  const areas = ospf.entries("area").map((area) => ({
    id: areaId(area.key),
    interfaces: area
      .entries("interface")
      .filter((entry) => !entry.exists("disable"))
      .map((entry) => ({
        name: resourceName(entry.key),
        passive: entry.exists("passive"),
        cost: entry.number("metric"),
        pointToPoint: entry.value("interface-type") === "p2p",
      })),
  }));
  const obstacle = ospf.exists("disable") ? "it is disabled" : inheritedFrom(root, ospf, ["disable", "area"]);
  return described(
    ospfKind,
    { subject: named("", vrf), nodes: [ospf], obstacle },
    { vrf, routerId: node.value(ROUTER_ID), areas: areas.filter(({ interfaces }) => interfaces.length > 0) },
  );
}
