import { type AdjacencySettings, type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import type { OspfSpec } from "../../../kinds/routing.ts";
import { adjacenciesIn, areaTypeOf, ospfTimers } from "../../../mapping/adjacency.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { type AreaModel, setInterfaces } from "../../../mapping/ospf-areas.ts";
import { processNameFor, withProcess } from "../../../mapping/stated-names.ts";
import { ospfLayout } from "../layout.ts";
import { INSTANCE, networkInstance, referredName, subinterfaceName, subinterfaceOf, vrfOf } from "../network.ts";
import { isEnabled } from "../values.ts";

const PROCESS = "tenure";
const OSPF = "protocols/ospf/instance";
const MODEL: AreaModel = {
  areas: "area",
  interfaces: "interface",
  nameOf: referredName,
  leafs: {
    name: ["interface-name", "interface", "subinterface", "admin-state"],
    passive: ["passive"],
    cost: ["metric"],
    pointToPoint: ["interface-type"],
  },
};

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) =>
    root.entries(INSTANCE).flatMap((instance) => ospfProcesses(instance).map((ospf) => readOspf(instance, ospf))),
  ensure(request) {
    const { root, spec, previous } = request;
    const instance = networkInstance(root, spec.vrf).for("");
    const processes = ospfProcesses(instance);
    const ospf = instance.at(OSPF, processNameFor(request, processes[0]?.key, PROCESS)).share();
    if (processes.filter(isEnabled).length > 1)
      root.refuse("UnsupportedField", "areas", "the VRF has several OSPF processes; use a service definition");
    if (spec.process !== undefined && ospf.effective("version")?.endsWith("v3") === true)
      root.refuse("InvalidArgument", "process", `OSPF instance ${ospf.key} runs OSPFv3; give another name`);
    if (ospf.value("admin-state") === "disable")
      root.refuse("InvalidArgument", "areas", `OSPF instance ${ospf.key} is disabled; enable it first`);
    ospf.share("version", "ospf-v2").share("admin-state", "enable");
    const routerId = spec.routerId ?? routerIdOf(instance, ospf);
    if (routerId === undefined) root.refuse("InvalidArgument", "routerId", "SR Linux needs a router ID");
    else if (spec.routerId === undefined && previous?.routerId !== undefined && instance.exists("router-id"))
      instance.dependOn("router-id");
    else if (ospfLayout.parse(request.layout).inheritsRouterId && routerIdOf(instance, ospf) === undefined)
      instance.for("routerId").waitFor(`the router ID of network instance ${instance.key}, which layout asks for,`);
    else if (ospf.exists("router-id") || routerId !== instance.value("router-id"))
      ospf.for("routerId").share("router-id", routerId);
    else instance.dependOn("router-id");
    const process = ospf.for("areas");
    for (const { id, interfaces } of spec.areas) {
      const area = process.at("area", id).share();
      setInterfaces(request, MODEL, {
        ...{ process, area, interfaces },
        write({ name, passive, cost, pointToPoint }, key) {
          const full = subinterfaceName(name);
          subinterfaceOf(root.for("areas"), full).require(`subinterface ${full}`);
          const entry = area.at("interface", key ?? full).create();
          if (entry.exists("admin-state")) entry.set("admin-state", "enable");
          entry.set("metric", cost);
          entry.set("passive", passive);
          if (pointToPoint !== undefined) entry.set("interface-type", pointToPoint ? "point-to-point" : "broadcast");
          return entry;
        },
      });
    }
  },
  delete: ownedNodesOnly,
  adjacencies: (process) => adjacenciesIn(process, MODEL, readAdjacency),
  layoutSchema: ospfLayout,
  notes: { process: "default tenure", routerId: "required, unless the network instance has one" },
};

/** Enabled ones first. */
function ospfProcesses(instance: ConfigNode): ConfigNode[] {
  return instance
    .entries(OSPF)
    .filter((ospf) => ospf.effective("version") === "ospf-v2")
    .sort((a, b) => Number(isEnabled(b)) - Number(isEnabled(a)));
}

function routerIdOf(instance: ConfigNode, ospf: ConfigNode): string | undefined {
  return ospf.value("router-id") ?? instance.value("router-id");
}

function readOspf(instance: ConfigNode, ospf: ConfigNode): Found<OspfSpec> | Unread {
  const vrf = vrfOf(instance);
  const flag = (value: string | undefined, yes: string): boolean | undefined =>
    value === undefined ? undefined : value === yes;
  const areas = ospf
    .entries("area")
    .map((area) => ({
      id: area.key,
      interfaces: area
        .entries("interface")
        .filter(isEnabled)
        .map((entry) => ({
          name: referredName(entry).replace(/\.0$/u, ""),
          passive: flag(entry.value("passive"), "true"),
          cost: entry.number("metric") === 0 ? undefined : entry.number("metric"),
          pointToPoint: flag(entry.value("interface-type"), "point-to-point"),
        })),
    }))
    .filter(({ interfaces }) => interfaces.length > 0);
  const inheritsRouterId = (instance.exists("router-id") && !ospf.exists("router-id")) || undefined;
  if (isEnabled(ospf) && areas.length > 0)
    return withProcess<OspfSpec>(
      {
        spec: { vrf, routerId: routerIdOf(instance, ospf), areas },
        nodes: [ospf],
        layout: () => ({ inheritsRouterId }),
      },
      ospf.key,
      PROCESS,
    );
  return { ...named("", vrf), nodes: [ospf], reason: "it is disabled, or has no interfaces" };
}

function readAdjacency(entry: ConfigNode, area: ConfigNode): AdjacencySettings {
  return {
    ...ospfTimers({
      network: entry.effective("interface-type"),
      hello: entry.number("hello-interval"),
      dead: entry.number("dead-interval"),
    }),
    areaType: areaTypeOf(area),
    authentication: entry.exists("authentication/keychain") ? "key chain" : "none",
  };
}
