import { processNameFor, withProcess } from "../../../mapping/stated-names.ts";
import {
  type Adjacencies,
  type AdjacencySettings,
  type Capability,
  type Found,
  type ResourceRequest,
  type Unread,
  ownedNodesOnly,
} from "../../../family.ts";
import { named } from "../../../kinds/kind.ts";
import { addressBits } from "../../../../model/values/address-bits.ts";
import { areaId } from "../../../kinds/notation.ts";
import { type OspfInterface, type OspfSpec, withoutUnitZero } from "../../../kinds/routing.ts";
import { areaTypeOf, defaultNetwork, ospfTimers } from "../../../mapping/adjacency.ts";
import type { ConfigNode } from "../../../mapping/config-node.ts";
import { allInterfaces, interfaceNamed, nameOf, native, prefixesOf, typeAndNumber, vrfOf } from "../native.ts";
import { type Statement, splitStatements, statementFor, statementsOf } from "../network-statements.ts";
import { requireVrf } from "../network.ts";
import { enableIpRouting } from "./bgp.ts";
import { withUnread } from "../../../mapping/unread-fields.ts";

/** 16.9 has one list, `router/ospf`, with the VRF as a leaf. */
const PROCESSES = "router/router-ospf/ospf";
const PASSIVE = "passive-interface/interface";

interface Process {
  readonly process: ConfigNode;
  readonly statements: readonly Statement[];
}

interface Edit extends Process {
  /** The addresses of the interfaces that leave the process. */
  readonly leaving: readonly string[];
}

export const ospfCapability: Capability<OspfSpec> = {
  read: ({ root }) => processesOf(root).map((process) => withProcess(readProcess(root, process), process.key, "1")),
  ensure(request) {
    const { root, spec } = request;
    if (spec.vrf !== undefined) requireVrf(root, spec.vrf, ["ipv4"]);
    const process = processIn(request);
    enableIpRouting(request);
    process.set("router-id", spec.routerId, "routerId");
    const statements = statementsOf(process);
    const leaving = removeInterfaces(request, { process: process.for("areas"), statements });
    const passive = new Map<string, boolean | undefined>();
    for (const { id, interfaces } of spec.areas)
      for (const wanted of interfaces) {
        const port = interfaceNamed(root, wanted.name, "areas")?.require(`interface ${wanted.name}`, "vrf/forwarding");
        if (port?.exists() !== true) continue;
        if (vrfOf(port) !== spec.vrf) port.waitFor(`interface ${wanted.name} in VRF ${spec.vrf ?? "default"}`);
        setArea(root, { process, statements, leaving }, port, id);
        setLink(settingsOf(port), wanted);
        passive.set(nameOf(port), wanted.passive);
        if (wanted.passive !== undefined) setPassive(process.for("areas"), nameOf(port), wanted.passive);
      }
    if (!native(root).supports(PROCESSES)) refuseSecondPassive(request, process, passive);
  },
  delete: ownedNodesOnly,
  adjacencies: ({ nodes: [process] }, root) => (process === undefined ? new Map() : adjacenciesOf(root, process)),
  notes: {
    process: "a number; default: the lowest free one",
    areas: "`ip ospf N area` on the interface; 16.9: one passive interface",
  },
};

function processesOf(root: ConfigNode): ConfigNode[] {
  return native(root).entries(native(root).supports(PROCESSES) ? PROCESSES : "router/ospf");
}

function vrfOfProcess(process: ConfigNode): string | undefined {
  return process.keys[1] ?? process.value("vrf");
}

/** The VRF's process, or a new one with the stated or the lowest free number. */
function processIn(request: ResourceRequest<OspfSpec>): ConfigNode {
  const { root, spec } = request;
  const { vrf } = spec;
  const all = processesOf(root);
  const own = all.filter((process) => vrfOfProcess(process) === vrf);
  if (own.length > 1) root.refuse("InvalidArgument", "vrf", "the VRF has several OSPF processes; use a rule");
  const taken = new Set(all.map(({ key }) => Number(key)));
  let free = 1;
  while (taken.has(free)) free++;
  const id = processNameFor(request, own[0]?.key, String(free));
  if (own.length === 0 && taken.has(Number(id)))
    root.refuse("InvalidArgument", "process", `OSPF process ${id} belongs to another VRF`);
  const process = processEntry(spec.process === undefined ? root : root.for("process"), id, vrf).share();
  return vrf === undefined || process.keys.length > 1 ? process : process.share("vrf", vrf);
}

function processEntry(root: ConfigNode, id: string, vrf: string | undefined): ConfigNode {
  const config = native(root);
  if (!config.supports(PROCESSES)) return config.at("router/ospf", id);
  return vrf === undefined
    ? config.at(`${PROCESSES}/process-id`, id)
    : config.at(`${PROCESSES}/process-id-vrf`, id, vrf);
}

function settingsOf(port: ConfigNode): ConfigNode {
  return port.firstOf("ip/router-ospf/ospf", "ip/ospf");
}

/** An unnumbered interface has the address of another. */
function addressOf(root: ConfigNode, port: ConfigNode): string | undefined {
  const [type, number] = typeAndNumber(port.value("ip/unnumbered") ?? "");
  return (type === "" ? port : native(root).at(`interface/${type}`, number)).value("ip/address/primary/address");
}

function hasMembership(port: ConfigNode): boolean {
  return settingsOf(port).entries("process-id").length > 0;
}

/** As the device spells it. `ip ospf N area` wins over `network`. */
function areaOf(root: ConfigNode, { process, statements }: Process, port: ConfigNode): string | undefined {
  const own = settingsOf(port).at("process-id", process.key);
  if (hasMembership(port)) return own.value("area") ?? own.entries("area")[0]?.key;
  const address = statements.length > 0 && vrfOf(port) === vrfOfProcess(process) ? addressOf(root, port) : undefined;
  return address && statementFor(statements, address)?.node.value("area");
}

function setArea(root: ConfigNode, ospf: Edit, port: ConfigNode, id: string): void {
  const membership = settingsOf(port).at("process-id", ospf.process.key).item();
  const present = areaOf(root, ospf, port);
  const isThere = areaId(present ?? "") === id;
  if (isThere && !membership.exists()) {
    const statement = statementFor(ospf.statements, addressOf(root, port) ?? "");
    const isSplit = ospf.leaving.some((address) => statement && statementFor([statement], address));
    if (!isSplit) statement?.node.dependOn("area");
    return;
  }
  const spellings = isThere ? [present] : allInterfaces(root).map((each) => areaOf(root, ospf, each));
  const area = spellings.find((each) => areaId(each ?? "") === id) ?? Number.parseInt(addressBits(id), 2);
  for (const setting of membership.create().children()) if (setting.name !== "area") setting.disown();
  if (!isThere)
    for (const other of settingsOf(port).entries("process-id")) if (other.key !== membership.key) other.remove();
  if (!membership.supports("area/area-id")) {
    membership.set("area", area);
    return;
  }
  const [earlier] = membership.entries("area");
  membership.at("area", area).succeeds(earlier).create();
  for (const entry of membership.entries("area"))
    if (!isThere) entry.remove();
    else for (const setting of entry.text === earlier?.text ? entry.children() : [entry]) setting.disown();
}

/** Takes the interfaces that left the document out of the process, with their settings and their emptied areas. */
function removeInterfaces(
  { root, spec, dropped, previous, present }: ResourceRequest<OspfSpec>,
  ospf: Process,
): Edit["leaving"] {
  const { process, statements } = ospf;
  const listed = new Set(spec.areas.flatMap(({ interfaces }) => interfaces.map(({ name }) => withoutUnitZero(name))));
  const names = new Set(
    dropped("areas.interfaces")
      .map(withoutUnitZero)
      .filter((name) => !listed.has(name)),
  );
  const areas = present?.spec?.areas ?? [];
  const inUse = [
    ...spec.areas,
    ...areas.filter(({ interfaces }) => interfaces.some(({ name }) => !names.has(name) && !listed.has(name))),
  ];
  for (const area of process.entries("area")) {
    const isArea = ({ id }: { readonly id: string }): boolean => id === areaId(area.key);
    const isEmptied = [
      ...(previous?.areas ?? []),
      ...areas.filter((each) => each.interfaces.some(({ name }) => names.has(name))),
    ].some(isArea);
    if (isEmptied && !inUse.some(isArea)) area.drop();
  }
  if (names.size === 0) return [];
  const ports = allInterfaces(root).filter((port) => vrfOf(port) === spec.vrf);
  const leaving = ports.filter((port) => names.has(nameOf(port)));
  const staying = ports.filter((port) => !names.has(nameOf(port)) && !hasMembership(port));
  for (const port of leaving) {
    const address = addressOf(root, port);
    const isCovered = address !== undefined && statementFor(statements, address) !== undefined;
    const twin = isCovered ? staying.find((each) => addressOf(root, each) === address) : undefined;
    if (twin !== undefined) {
      const problem = `${nameOf(port)} would stay in OSPF: a network statement matches the address that it shares with ${nameOf(twin)}`;
      root.refuse("InvalidArgument", "areas", `${problem}; delete both, or give that one its own ip ospf area`);
    }
    const isElsewhere = settingsOf(port)
      .entries("process-id")
      .some(({ key }) => key !== process.key);
    if (!isElsewhere) settingsOf(port).drop();
    passiveNode(process, nameOf(port))?.drop();
  }
  const isUnknown = staying.some((port) => port.exists("ip/address/dhcp") || port.exists("ip/address/negotiated"));
  const addresses = (port: ConfigNode): string[] =>
    [addressOf(root, port) ?? [], prefixesOf(port, "ipv4").map((each) => each.replace(/\/.*/u, ""))].flat();
  const gone = leaving.flatMap((port) => addressOf(root, port) ?? []);
  splitStatements(process, { leaving: gone, staying: isUnknown ? undefined : staying.flatMap(addresses) });
  return gone;
}

/** `listed` has the value of `passive` for each interface of the document. */
function refuseSecondPassive(
  { root, previous, dropped }: ResourceRequest<OspfSpec>,
  process: ConfigNode,
  listed: ReadonlyMap<string, boolean | undefined>,
): void {
  const passive = new Set([...listed].flatMap(([name, isPassive]) => (isPassive === true ? name : [])));
  const present = process.value(PASSIVE);
  const earlier = previous?.areas.flatMap(({ interfaces }) => interfaces).find(({ name }) => name === present);
  const ends =
    earlier?.passive === true ||
    listed.get(present ?? "") === false ||
    dropped("areas.interfaces").includes(present ?? "");
  if (present !== undefined && !ends) passive.add(present);
  if (passive.size > 1)
    root.refuse("UnsupportedField", "areas", "the device's modules hold only one passive interface");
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
  const statements = statementsOf(process);
  for (const port of allInterfaces(root)) {
    const area = areaOf(root, { process, statements }, port);
    if (area === undefined) continue;
    const [name, settings] = [nameOf(port), settingsOf(port)];
    const passive = isPassiveByDefault(process) ? undefined : passiveNode(process, name) !== undefined;
    const found = { name, passive, cost: settings.number("cost"), pointToPoint: isPointToPoint(settings) };
    areas.set(areaId(area), [...(areas.get(areaId(area)) ?? []), found]);
    nodes.push(settings);
  }
  if (areas.size === 0) return { ...named("", vrf), nodes, reason: "no interface is in the process" };
  if (process.exists("shutdown") && process.value("shutdown") !== "false")
    return { ...named("", vrf), nodes, reason: "it is shut down" };
  const spec = {
    vrf,
    routerId: process.value("router-id"),
    areas: [...areas].map(([id, interfaces]) => ({ id, interfaces })),
  };
  return withUnread(
    { spec, nodes },
    { "areas.interfaces.passive": isPassiveByDefault(process) && "it has passive-interface default" },
  );
}

function adjacenciesOf(root: ConfigNode, process: ConfigNode): Adjacencies {
  const ospf = { process, statements: statementsOf(process) };
  return new Map(
    allInterfaces(root).flatMap((port) => {
      const id = areaOf(root, ospf, port);
      if (id === undefined) return [];
      const area = process.entries("area").find(({ key }) => areaId(key) === areaId(id)) ?? process.at("area", id);
      return [[nameOf(port), readAdjacency(port, area)] as const];
    }),
  );
}

/** That of the interface wins over that of its area. */
function authenticationOf(...nodes: readonly ConfigNode[]): AdjacencySettings["authentication"] {
  const stated = nodes.map((node) => node.at("authentication")).find((each) => each.exists());
  if (stated === undefined || stated.exists("null")) return "none";
  if (stated.exists("key-chain")) return "key chain";
  return stated.exists("message-digest") ? "md5" : "simple";
}

function readAdjacency(port: ConfigNode, area: ConfigNode): AdjacencySettings {
  const settings = settingsOf(port);
  const stated = settings.value("network") ?? settings.at("network").children()[0]?.name;
  const network = stated ?? defaultNetwork(nameOf(port));
  const dead = settings.number("dead-interval");
  const hasOtherDead = dead === undefined && settings.exists("dead-interval");
  return {
    ...(hasOtherDead ? { network } : ospfTimers({ network, hello: settings.number("hello-interval"), dead }, true)),
    // The releases differ in where they keep the settings of an area.
    areaType: area.supports("stub") ? areaTypeOf(area) : undefined,
    authentication: area.supports("authentication") ? authenticationOf(settings, area) : undefined,
    ignoresMtu: settings.exists("mtu-ignore") && settings.value("mtu-ignore") !== "false",
  };
}
