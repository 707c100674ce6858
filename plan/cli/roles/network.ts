/** The interfaces, VLANs and static routes of a CLI configuration. */
import { readNumbers } from "../../../codec/cli/number-set.ts";
import { WORD_TYPES } from "../../../codec/cli/pattern.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { type Children, type DataNode, type DataTree, childrenIn } from "../../../model/tree.ts";
import { addressBits } from "../../../model/values/address-bits.ts";
import type { Role, Roles } from "../../device/profile/cli-roles.ts";
import { DEFAULT_VRF } from "../access/session-route.ts";
import { type PlacedLine, linesFrom } from "../placed-lines.ts";
import { RoleIndex, type RoleMatch, isPrinted } from "./role-index.ts";

export const DEFAULT_VLAN = 1;

/** The lines that decide which VLANs a port carries. */
export const SWITCHING_ROLES = ["mode", "accessVlan", "voiceVlan", "nativeVlan", "allowedVlans", "trunkGroup"] as const;

const VLAN_ROLES = ["svi", "accessVlan", "voiceVlan", "nativeVlan", "allowedVlans", "vni"] as const;

/** An interface or a VLAN. */
export class Block {
  readonly name: string;
  readonly line: PlacedLine;
  /** With the header. */
  readonly lines: readonly PlacedLine[];
  readonly #index: RoleIndex;
  readonly #matches = new Map<Role, readonly RoleMatch[]>();
  readonly #forms = new WeakMap<Children, Block>();

  constructor(index: RoleIndex, { line, value }: Pick<RoleMatch, "line" | "value">) {
    this.name = value;
    this.line = line;
    this.lines = linesFrom(line).filter(isPrinted);
    this.#index = index;
  }

  /** The same block in another configuration. */
  withNode(node: DataNode): Block {
    if (node === this.line.node) return this;
    const header = { line: { ...this.line, node }, value: this.name };
    return getOrCreate(this.#forms, childrenIn(node), () => new Block(this.#index, header));
  }

  all(...roles: readonly Role[]): readonly RoleMatch[] {
    return roles.flatMap((role) => getOrCreate(this.#matches, role, () => this.#index.among(this.lines, role)));
  }

  has(...roles: readonly Role[]): boolean {
    return this.all(...roles).length > 0;
  }

  value(role: Role): string | undefined {
    return this.all(role)[0]?.value;
  }
}

export interface StaticRoute {
  readonly line: PlacedLine;
  readonly vrf: string;
  readonly prefix: string;
  readonly port: string | undefined;
  readonly gateway: string | undefined;
  readonly distance: number;
  /** A default gateway, which the device uses only while it does not route. */
  readonly isForHost: boolean;
}

interface VlanUse {
  readonly line: PlacedLine;
  /** The line is of a trunk that carries the VLAN without naming it. */
  readonly isOnlyCarried: boolean;
}

export class Network extends RoleIndex {
  readonly ports = this.#blocks("interface");
  readonly vlans = this.#blocks("vlan");
  readonly routes = this.all("route").map(routeOf);
  readonly #trunkFilters = new WeakMap<Block, (vlan: number) => boolean>();

  membersOf(bundle: Block): readonly Block[] {
    const id = bundle.value("bundle");
    return id === undefined ? [] : [...this.ports.values()].filter((port) => port.value("member") === id);
  }

  /** Undefined if the port does not carry the VLAN. */
  tagging(port: Block, vlan: number): "tagged" | "untagged" | undefined {
    if (modeOf(port) === undefined) return undefined;
    const is = (role: Role): boolean => Number(port.value(role) ?? DEFAULT_VLAN) === vlan;
    if (mayTrunk(port) && this.trunkFilter(port)(vlan)) return is("nativeVlan") ? "untagged" : "tagged";
    if (modeOf(port) === "trunk") return undefined;
    if (is("accessVlan")) return "untagged";
    return port.value("voiceVlan") === String(vlan) ? "tagged" : undefined;
  }

  /** A VLAN in a trunk group passes only the trunks of that group. */
  trunkFilter(port: Block): (vlan: number) => boolean {
    return getOrCreate(this.#trunkFilters, port, () => this.#readTrunkFilter(port));
  }

  #readTrunkFilter(port: Block): (vlan: number) => boolean {
    const listed = readNumbers(port.value("allowedVlans") ?? "");
    const allowed = listed && new Set(listed);
    const own = new Set(port.all("trunkGroup").map(({ value }) => value));
    return (vlan) => {
      if (allowed?.has(vlan) === false) return false;
      const groups = this.vlans.get(String(vlan))?.all("trunkGroup") ?? [];
      return groups.length === 0 || groups.some(({ value }) => own.has(value));
    };
  }

  /** The lines that name the VLAN. For a port that carries it by default: its mode, or else its header. */
  usesOf(vlan: number): readonly VlanUse[] {
    const namedIn = (matches: readonly RoleMatch[]): readonly VlanUse[] =>
      naming(matches, vlan).map(({ line }) => ({ line, isOnlyCarried: false }));
    const ofPorts = [...this.ports.values()].flatMap((port) => {
      const named = namedIn(port.all(...VLAN_ROLES));
      if (named.length > 0 || port.has("member") || this.tagging(port, vlan) === undefined) return named;
      const isAccessVlan = vlan === DEFAULT_VLAN && modeOf(port) !== "trunk";
      return { line: port.all("mode")[0]?.line ?? port.line, isOnlyCarried: !isAccessVlan };
    });
    return [...ofPorts, ...namedIn(this.all("vlanUse"))];
  }

  #blocks(role: Role): ReadonlyMap<string, Block> {
    return new Map(this.all(role).map((match) => [match.value, new Block(this, match)]));
  }
}

const networks = new WeakMap<Roles, WeakMap<DataTree, Network>>();

export function networkOf(roles: Roles, tree: DataTree): Network {
  const byTree = getOrCreate(networks, roles, () => new WeakMap());
  return getOrCreate(byTree, tree, () => new Network(roles, tree));
}

/** The matches whose value, a list such as `10,20-29`, has the VLAN. */
export function naming(matches: readonly RoleMatch[], vlan: number): readonly RoleMatch[] {
  return matches.filter(({ value }) => readNumbers(value)?.includes(vlan));
}

/** Undefined unless it is a switch port. */
export function modeOf(port: Block): string | undefined {
  if (!port.has("switchable") || port.has("routed", "address")) return undefined;
  return port.value("mode") ?? (port.has("negotiatedTrunk") ? "dynamic" : "access");
}

export function mayTrunk(port: Block): boolean {
  return modeOf(port) === "trunk" || modeOf(port) === "dynamic";
}

export function vrfOf(port: Block): string {
  return port.value("vrf") ?? DEFAULT_VRF;
}

export function nextHopOf({ port, gateway }: StaticRoute): string {
  return [port, gateway].filter(Boolean).join(" ");
}

/** From the group `address` with `length`, `mask` or `wildcard`. A wildcard with holes gives the prefix around it. */
export function prefixOf({ groups }: Pick<RoleMatch, "groups">): string | undefined {
  const { address = "", length, mask, wildcard } = groups;
  if (WORD_TYPES["address"]?.test(address) !== true) return undefined;
  if (mask !== undefined) return `${address}/${String(`${addressBits(mask)}0`.indexOf("0"))}`;
  if (wildcard !== undefined) return `${address}/${String(`${addressBits(wildcard)}1`.indexOf("1"))}`;
  return `${address}/${length ?? String(addressBits(address).length)}`;
}

export function routeOf(match: RoleMatch): StaticRoute {
  const { vrf = DEFAULT_VRF, port, gateway, distance = "1" } = match.groups;
  const prefix = prefixOf(match);
  return {
    line: match.line,
    vrf,
    prefix: prefix ?? "0.0.0.0/0",
    port,
    gateway,
    distance: Number(distance),
    isForHost: prefix === undefined,
  };
}
