import { type AdjacencySettings, type Capability, ownedNodesOnly } from "../../../family.ts";
import { type OspfSpec, ospfKind } from "../../../kinds/routing.ts";
import { adjacenciesIn, defaultNetwork, ospfTimers } from "../../../mapping/adjacency.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type AreaModel, setInterfaces } from "../../../mapping/ospf-areas.ts";
import { checked } from "../../../mapping/whole-objects.ts";
import { processNameFor, withProcess } from "../../../mapping/stated-names.ts";
import { requireInterface } from "../interface.ts";
import { PROTOCOLS, USUAL_PROTOCOL, unsupported, protocols } from "../routing.ts";

const AREAS = "ospf/areas/area";
const INTERFACES = "interfaces/interface";
const MODEL: AreaModel = {
  areas: AREAS,
  interfaces: INTERFACES,
  nameOf: ({ key }) => key,
  leafs: { name: ["name"], passive: ["passive"], cost: ["cost"], pointToPoint: ["interface-type"] },
};

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) =>
    protocols(root, "ospfv2").map((protocol) => {
      const areas = protocol.entries(AREAS).map((area) => ({
        id: area.key,
        interfaces: area
          .entries(INTERFACES)
          .filter((entry) => entry.value("enabled") !== "false")
          .map((entry) => ({
            name: entry.key,
            passive: entry.exists("passive") ? entry.value("passive") === "true" : undefined,
            cost: entry.number("cost"),
            pointToPoint: entry.exists("interface-type")
              ? entry.value("interface-type") === "point-to-point"
              : undefined,
          })),
      }));
      const spec = {
        routerId: protocol.value("ospf/explicit-router-id"),
        areas: areas.filter(({ interfaces }) => interfaces.length > 0),
      };
      const found = checked(
        ospfKind,
        spec,
        [protocol],
        protocol.value("ospf/enabled") === "false" ? "it is disabled" : undefined,
      );
      return withProcess(found, protocol.keys[1], USUAL_PROTOCOL);
    }),
  ensure(request) {
    const { root, spec } = request;
    if (!root.supports(`${PROTOCOLS}/${AREAS}`)) {
      root.refuse("UnsupportedField", "", "the device's modules lack ietf-ospf");
      return;
    }
    if (protocols(root, "ospfv2").length > 1)
      root.refuse("UnsupportedField", "areas", "the device has several OSPF processes; use a service definition");
    const process = processNameFor(request, protocols(root, "ospfv2")[0]?.keys[1], USUAL_PROTOCOL);
    const protocol = root.at(PROTOCOLS, "ospfv2", process).share().for("areas");
    protocol.set("ospf/explicit-router-id", spec.routerId, "routerId");
    for (const { id, interfaces } of spec.areas) {
      const area = protocol.at(AREAS, id).share();
      setInterfaces(request, MODEL, {
        ...{ process: protocol, area, interfaces },
        write({ name, passive, cost, pointToPoint }) {
          requireInterface(root.for("areas"), name);
          const entry = area.at(INTERFACES, name).create();
          if (entry.exists("enabled")) entry.set("enabled", true);
          entry.set("passive", passive);
          entry.set("cost", cost);
          const type = entry.value("interface-type") ?? "broadcast";
          if (pointToPoint === true) entry.set("interface-type", "point-to-point");
          if (pointToPoint === false) entry.set("interface-type", type === "point-to-point" ? "broadcast" : type);
          return entry;
        },
      });
    }
  },
  delete: ownedNodesOnly,
  adjacencies: (process) => adjacenciesIn(process, MODEL, readAdjacency),
  unsupported,
};

function readAdjacency(entry: ConfigNode, area: ConfigNode): AdjacencySettings {
  const type = area.value("area-type") ?? "";
  return {
    ...ospfTimers({
      network: entry.value("interface-type") ?? defaultNetwork(entry.key),
      hello: entry.number("hello-interval"),
      dead: entry.number("dead-interval"),
    }),
    areaType: (["nssa", "stub"] as const).find((each) => type.includes(each)) ?? "normal",
    authentication: entry.exists("authentication") ? "key chain" : "none",
    ignoresMtu: entry.value("mtu-ignore") === "true",
  };
}
