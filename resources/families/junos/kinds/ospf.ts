import { type AdjacencySettings, type Capability, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { areaId } from "../../../kinds/notation.ts";
import { type OspfSpec, ospfKind } from "../../../kinds/routing.ts";
import { adjacenciesIn, areaTypeOf, defaultNetwork, ospfTimers } from "../../../mapping/adjacency.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type AreaModel, setInterfaces } from "../../../mapping/ospf-areas.ts";
import { flagLeaf, numberLeaf, plainFields } from "../../../mapping/plain-fields.ts";
import { ROUTER_ID } from "./bgp.ts";
import { type Instance, routingInstance } from "../network.ts";
import { type Read, described, inGroups, inheritedFrom, resourceName, unitName } from "../reading.ts";
import { unreadIfAbsent } from "../../../mapping/unread-fields.ts";
import { instancesWithInherited } from "../system.ts";

const OSPF = "protocols/ospf";
const MODEL: AreaModel = {
  areas: "area",
  interfaces: "interface",
  nameOf: ({ key }) => key,
  leafs: { name: ["name"], passive: ["passive"], cost: ["metric"], pointToPoint: ["interface-type"] },
};
const INTERFACE = plainFields({ passive: flagLeaf("passive"), cost: numberLeaf("metric") });

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) =>
    instancesWithInherited(root)
      .filter(({ node }) =>
        [node.at(OSPF), ...inGroups(root, node.at(OSPF))].some((each) => each.entries("area").length > 0),
      )
      .map((instance) => readOspf(root, instance)),
  ensure(request) {
    const { root, spec, present } = request;
    const instance = routingInstance(root, spec.vrf);
    const process = instance.for("").at(OSPF).for("areas");
    if (process.exists("disable"))
      root.refuse("InvalidArgument", "areas", "OSPF is disabled; delete its disable first");
    if (spec.routerId !== undefined) instance.for("routerId").share(ROUTER_ID, spec.routerId);
    if (spec.routerId !== undefined && spec.routerId !== instance.value(ROUTER_ID) && instance.exists("protocols/bgp"))
      root.warn("routerId", "BGP shares the router ID on Junos, so this also resets its sessions");
    for (const { id, interfaces } of spec.areas) {
      const area = process.at("area", process.spelledKey("area", id, areaId)).share();
      setInterfaces(request, MODEL, {
        ...{ process, area, interfaces },
        write({ name, pointToPoint, ...fields }, key) {
          const entry = area.at("interface", key ?? unitName(name)).create();
          if (entry.exists("disable")) entry.remove("disable");
          INTERFACE.write(entry, fields, "areas");
          if (pointToPoint === true) entry.set("interface-type", "p2p");
          else if (pointToPoint === false && entry.value("interface-type") === "p2p") entry.remove("interface-type");
          return entry;
        },
      });
    }
    const names = (of: OspfSpec | undefined): string[] =>
      of?.areas.flatMap(({ interfaces }) => interfaces.map(({ name }) => resourceName(name))) ?? [];
    const [listed, before, leaving] = [
      names(spec),
      names(present?.spec),
      request.dropped("areas.interfaces").map(resourceName),
    ];
    const staying = leaving.find((name) => before.includes(name) && !listed.includes(name));
    if (staying !== undefined && [...listed, ...before].includes("all") && !leaving.includes("all"))
      root.refuse(
        "InvalidArgument",
        "areas",
        `${staying} would stay in OSPF through interface all; disable or delete its entry first`,
      );
  },
  delete: ownedNodesOnly,
  adjacencies: (process, root) =>
    adjacenciesIn(process, MODEL, (entry, area) => (inGroups(root, area).length > 0 ? {} : readAdjacency(entry, area))),
  lacks: { process: "a Junos routing instance has one process, without a name" },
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
        ...INTERFACE.read(entry),
        pointToPoint: entry.value("interface-type") === "p2p",
      })),
  }));
  const obstacle = ospf.exists("disable") ? "it is disabled" : inheritedFrom(root, ospf, ["disable", "area"]);
  const found = described(
    ospfKind,
    { subject: named("", vrf), nodes: [ospf], obstacle },
    { vrf, routerId: node.value(ROUTER_ID), areas: areas.filter(({ interfaces }) => interfaces.length > 0) },
  );
  return unreadIfAbsent(found, { routerId: inheritedFrom(root, node.at(ROUTER_ID)) });
}

function readAdjacency(entry: ConfigNode, area: ConfigNode): AdjacencySettings {
  const type = entry.value("interface-type");
  const network = type === "p2p" ? "point-to-point" : (type ?? defaultNetwork(entry.key));
  return {
    ...ospfTimers({ network, hello: entry.number("hello-interval"), dead: entry.number("dead-interval") }, true),
    areaType: areaTypeOf(area),
    authentication: authenticationOf(entry),
  };
}

function authenticationOf(entry: ConfigNode): AdjacencySettings["authentication"] {
  if (entry.entries("authentication/md5").length > 0) return "md5";
  if (entry.exists("authentication/simple-password")) return "simple";
  return entry.exists("authentication") ? "key chain" : "none";
}
