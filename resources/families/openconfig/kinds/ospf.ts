import { type AdjacencySettings, type Capability, type ResourceRequest, ownedNodesOnly } from "../../../family.ts";
import { areaId } from "../../../kinds/notation.ts";
import { type OspfInterface, type OspfSpec, ospfKind } from "../../../kinds/routing.ts";
import { adjacenciesIn, defaultNetwork, ospfTimers } from "../../../mapping/adjacency.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type AreaModel, setInterfaces } from "../../../mapping/ospf-areas.ts";
import { takeIndex } from "../../../mapping/next-hops.ts";
import { checked, localValue } from "../../../mapping/whole-objects.ts";
import { processNameFor, withProcess } from "../../../mapping/stated-names.ts";
import { ownedEntry, sharedEntry } from "../entries.ts";
import { isEos, networkInstance } from "../network.ts";
import { referToInterface, referredInterface, requireInterface } from "../references.ts";
import { allProtocols, protocolsIn } from "../protocols.ts";

const AREAS = "ospfv2/areas/area";
const INTERFACES = "interfaces/interface";
const POINT_TO_POINT = "POINT_TO_POINT_NETWORK";
const MODEL: AreaModel = {
  areas: AREAS,
  interfaces: INTERFACES,
  nameOf,
  leafs: {
    name: ["id", "interface", "subinterface"],
    passive: ["passive"],
    cost: ["metric"],
    pointToPoint: ["network-type"],
  },
};

export const ospfCapability: Capability<OspfSpec> = {
  read: (request) =>
    allProtocols(request, "OSPF")
      .filter(({ protocol }) => isConfigured(protocol))
      .map(({ protocol, vrf }) => {
        const areas = protocol
          .entries(AREAS)
          .map((area) => ({ id: areaId(area.key), interfaces: area.entries(INTERFACES).map(readInterface) }))
          .filter(({ interfaces }) => interfaces.length > 0);
        const spec = { vrf, routerId: protocol.value("ospfv2/global/config/router-id"), areas };
        const found = checked(
          ospfKind,
          spec,
          [protocol],
          protocol.value("config/enabled") === "false" ? "it is disabled" : undefined,
        );
        return withProcess(found, protocol.keys[1], isEos(request.root) ? freeProcess([]) : "DEFAULT");
      }),
  ensure(request) {
    const { root, spec, existing } = request;
    const instance = networkInstance(request, spec.vrf).for("");
    const present = protocolsIn(instance, "OSPF");
    if (present.filter(isConfigured).length > 1)
      root.refuse("UnsupportedField", "areas", "the VRF has several OSPF processes; use a service definition");
    const name = processIn(request, present);
    const protocol = sharedEntry(instance, "protocols/protocol", { identifier: "OSPF", name });
    if (!protocol.supports(AREAS)) {
      root.refuse("UnsupportedField", "", "the device's modules have no OSPFv2");
      return;
    }
    if (existing === undefined && instance.supports("config/ipv4-routing-enabled"))
      instance.share("config/ipv4-routing-enabled", true);
    protocol.set("ospfv2/global/config/router-id", spec.routerId, "routerId");
    const areas = protocol.for("areas");
    for (const { id, interfaces } of spec.areas) {
      const area = sharedEntry(areas, AREAS, { identifier: areas.spelledKey(AREAS, id, areaId) });
      setInterfaces(request, MODEL, {
        ...{ process: areas, area, interfaces },
        write: (wanted, key) => setInterface(root.for("areas"), area, wanted, key),
      });
    }
  },
  delete: ownedNodesOnly,
  adjacencies: (process) => adjacenciesIn(process, MODEL, readAdjacency),
};

/** `present` are the protocols of the VRF. One without settings is used unless the document states another. */
function processIn(request: ResourceRequest<OspfSpec>, present: readonly ConfigNode[]): string {
  const { root } = request;
  const numbered = isEos(root) ? allProtocols(request, "OSPF") : undefined;
  const usual = present[0]?.keys[1] ?? (numbered ? freeProcess(numbered) : "DEFAULT");
  const name = processNameFor(request, present.find(isConfigured)?.keys[1], usual);
  const isNew = present.every(({ keys }) => keys[1] !== name);
  if (isNew && numbered?.some(({ protocol }) => protocol.keys[1] === name) === true)
    root.refuse("InvalidArgument", "process", `OSPF process ${name} belongs to another VRF`);
  return name;
}

function isConfigured(protocol: ConfigNode): boolean {
  return protocol.entries(AREAS).length > 0 || protocol.exists("ospfv2/global/config/router-id");
}

/** EOS numbers its processes across VRFs. */
function freeProcess(all: readonly { readonly protocol: ConfigNode }[]): string {
  return takeIndex(new Set(all.map(({ protocol }) => protocol.keys[1] ?? "")));
}

function nameOf(entry: ConfigNode): string {
  return referredInterface(entry) ?? entry.key;
}

function readInterface(entry: ConfigNode): OspfInterface {
  const [passive, type] = [entry.value("config/passive"), localValue(entry, "config/network-type")];
  return {
    name: nameOf(entry),
    passive: passive === undefined ? undefined : passive === "true",
    cost: entry.number("config/metric"),
    pointToPoint: type === undefined ? undefined : type === POINT_TO_POINT,
  };
}

function setInterface(
  root: ConfigNode,
  area: ConfigNode,
  { name, passive, cost, pointToPoint }: OspfInterface,
  key: string | undefined,
): ConfigNode {
  const entry = ownedEntry(area, INTERFACES, { id: key ?? name });
  const present = key === undefined ? undefined : entry;
  const refers =
    present === undefined ? entry.supports("interface-ref/config/interface") : referredInterface(present) !== undefined;
  if (present === undefined || refers) requireInterface(root, name);
  if (refers) referToInterface(root, entry, name);
  entry.set("config/passive", passive);
  entry.set("config/metric", cost);
  if (pointToPoint === undefined) return entry;
  const isSo = readInterface(entry).pointToPoint === pointToPoint;
  entry.set(
    "config/network-type",
    isSo ? entry.value("config/network-type") : pointToPoint ? POINT_TO_POINT : "BROADCAST_NETWORK",
  );
  return entry;
}

function readAdjacency(entry: ConfigNode): AdjacencySettings {
  const type = localValue(entry, "config/network-type");
  return ospfTimers({
    network: type?.replace("_NETWORK", "").replaceAll("_", "-").toLowerCase() ?? defaultNetwork(nameOf(entry)),
    hello: entry.number("timers/config/hello-interval"),
    dead: entry.number("timers/config/dead-interval"),
  });
}
