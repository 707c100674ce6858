import { type Capability, type Found, type Unread, ownedNodesOnly } from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { addressBits, areaId } from "../../../kinds/notation.ts";
import type { OspfSpec } from "../../../kinds/routing.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { allInterfaces, interfaceNamed, nameOf, native, vrfOf } from "../native.ts";
import { requireVrf } from "../network.ts";
import { keep } from "../values.ts";
import { enableIpRouting } from "./bgp.ts";

type OspfInterface = OspfSpec["areas"][number]["interfaces"][number];

/** 16.9 has one list, `router/ospf`, with the VRF as a leaf. */
const PROCESSES = "router/router-ospf/ospf";
/** How many free numbers are searched for the process of an earlier put, whose number must stay. */
const SPARE_IDS = 256;
const PASSIVE = "passive-interface/interface";

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) => processesOf(root).map((process) => readProcess(root, process)),
  ensure(request) {
    const { root, spec } = request;
    if (spec.vrf !== undefined) requireVrf(root, spec.vrf);
    const process = processIn(root, spec.vrf);
    enableIpRouting(request);
    process.set("router-id", spec.routerId, "routerId");
    const passive: string[] = [];
    for (const { id, interfaces } of spec.areas)
      for (const wanted of interfaces) {
        const port = interfaceNamed(root, wanted.name, "areas")?.require(`interface ${wanted.name}`, "vrf/forwarding");
        if (port?.exists() !== true) continue;
        if (vrfOf(port) !== spec.vrf) port.waitFor(`interface ${wanted.name} in VRF ${spec.vrf ?? "default"}`);
        setArea(root, process, port, id);
        setLink(settingsOf(port), wanted);
        if (wanted.passive === true) passive.push(nameOf(port));
        if (wanted.passive !== undefined) setPassive(process.for("areas"), nameOf(port), wanted.passive);
      }
    if (!native(root).supports(PROCESSES) && new Set([...passive, process.value(PASSIVE) ?? passive[0]]).size > 1)
      root.refuse("UnsupportedField", "areas", "the device's modules hold only one passive interface");
  },
  delete: ownedNodesOnly,
  notes: { areas: "`ip ospf N area` on the interface; 16.9: one passive interface" },
};

function processesOf(root: ConfigNode): ConfigNode[] {
  return native(root).entries(native(root).supports(PROCESSES) ? PROCESSES : "router/ospf");
}

function vrfOfProcess(process: ConfigNode): string | undefined {
  return process.keys[1] ?? process.value("vrf");
}

/** The VRF's process, or a new one with the lowest free number. */
function processIn(root: ConfigNode, vrf: string | undefined): ConfigNode {
  const all = processesOf(root);
  const own = all.filter((process) => vrfOfProcess(process) === vrf);
  if (own.length > 1) root.refuse("InvalidArgument", "vrf", "the VRF has several OSPF processes; use a rule");
  const taken = new Set(all.map(({ key }) => Number(key)));
  const free = Array.from({ length: taken.size + SPARE_IDS }, (_, index) => index + 1).filter((id) => !taken.has(id));
  const earlier = free.find((id) => {
    const entry = processEntry(root, id, vrf);
    return entry.wasOwn() && (entry.keys[1] ?? entry.ownValue("vrf")) === vrf;
  });
  const process = processEntry(root, Number(own[0]?.key ?? earlier ?? free[0]), vrf).share();
  return vrf === undefined || process.keys.length > 1 ? process : process.share("vrf", vrf);
}

function processEntry(root: ConfigNode, id: number, vrf: string | undefined): ConfigNode {
  const config = native(root);
  if (!config.supports(PROCESSES)) return config.at("router/ospf", id);
  return vrf === undefined
    ? config.at(`${PROCESSES}/process-id`, id)
    : config.at(`${PROCESSES}/process-id-vrf`, id, vrf);
}

function settingsOf(port: ConfigNode): ConfigNode {
  return port.firstOf("ip/router-ospf/ospf", "ip/ospf");
}

/** As the device spells it. `ip ospf N area` wins over `network`, and of those the most specific one. */
function areaOf(process: ConfigNode, port: ConfigNode): string | undefined {
  const memberships = settingsOf(port).entries("process-id");
  const own = memberships.find(({ key }) => key === process.key);
  if (memberships.length > 0) return own?.value("area") ?? own?.entries("area")[0]?.key;
  const address = port.value("ip/address/primary/address");
  if (address === undefined || vrfOf(port) !== vrfOfProcess(process)) return undefined;
  const bits = addressBits(address);
  const matches = process.entries("network").flatMap((network) => {
    const [base = "", wildcard = ""] = network.keys.map(addressBits);
    const isMatch = Array.from(bits).every((bit, index) => wildcard[index] === "1" || base[index] === bit);
    return isMatch ? [{ network, size: wildcard.replaceAll("0", "").length }] : [];
  });
  return matches.sort((a, b) => a.size - b.size)[0]?.network.value("area");
}

function setArea(root: ConfigNode, process: ConfigNode, port: ConfigNode, id: string): void {
  const membership = settingsOf(port).at("process-id", process.key);
  if (areaId(areaOf(process, port) ?? "") === id) {
    if (membership.exists()) keep(membership);
    return;
  }
  const spellings = allInterfaces(root).flatMap((each) => areaOf(process, each) ?? []);
  const area = spellings.find((each) => areaId(each) === id) ?? Number.parseInt(addressBits(id), 2);
  settingsOf(port).at("process-id").only();
  if (!membership.create().supports("area/area-id")) membership.set("area", area);
  else membership.at("area", area).create();
}

function isPointToPoint(settings: ConfigNode): boolean {
  return settings.exists("network/point-to-point") || settings.value("network") === "point-to-point";
}

function setLink(settings: ConfigNode, { cost, pointToPoint }: OspfInterface): void {
  // The default of 1 in the modules is wrong: without a cost, the device derives one from the bandwidth.
  if (cost !== undefined) settings.setExplicitly("cost", cost);
  const isChoice = settings.supports("network/point-to-point");
  if (pointToPoint === true && isChoice) settings.at("network").only().set("point-to-point", true);
  else if (pointToPoint === true) settings.set("network", "point-to-point");
  else if (pointToPoint === false && isPointToPoint(settings))
    settings.remove(isChoice ? "network/point-to-point" : "network");
}

/** The modules do not show the exceptions from `passive-interface default`. */
function isPassiveByDefault(process: ConfigNode): boolean {
  return process.exists("passive-interface/default") && process.value("passive-interface/default") !== "false";
}

function passiveNode(process: ConfigNode, name: string): ConfigNode | undefined {
  return process.value(PASSIVE) === name
    ? process.at(PASSIVE)
    : process.entries(PASSIVE).find(({ key }) => key === name);
}

function setPassive(process: ConfigNode, name: string, isPassive: boolean): void {
  if (isPassiveByDefault(process))
    process.refuse("UnsupportedField", "areas", "the process has `passive-interface default`; omit passive");
  else if (isPassive) process.set(PASSIVE, name);
  else passiveNode(process, name)?.remove();
}

function readProcess(root: ConfigNode, process: ConfigNode): Found<OspfSpec> | Unread {
  const vrf = vrfOfProcess(process);
  const areas = new Map<string, OspfInterface[]>();
  const nodes = [process];
  for (const port of allInterfaces(root)) {
    const area = areaOf(process, port);
    if (area === undefined) continue;
    const [name, settings] = [nameOf(port), settingsOf(port)];
    const passive = isPassiveByDefault(process) ? undefined : passiveNode(process, name) !== undefined;
    const found = { name, passive, cost: settings.number("cost"), pointToPoint: isPointToPoint(settings) };
    areas.set(areaId(area), [...(areas.get(areaId(area)) ?? []), found]);
    nodes.push(settings);
  }
  if (areas.size === 0) return { ...named("", vrf), nodes, reason: "no interface is in the process" };
  const spec = {
    vrf,
    routerId: process.value("router-id"),
    areas: [...areas].map(([id, interfaces]) => ({ id, interfaces })),
  };
  return { spec, nodes };
}
