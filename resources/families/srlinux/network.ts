/** Network instances: VRFs, and MAC-VRFs as VLANs. */
import { appendTo, getOrCreate } from "../../../model/grouped.ts";
import { splitName } from "../../kinds/interface.ts";
import type { ConfigNode, EntryKeys } from "../../mapping/config-node.ts";
import type { BridgeIds } from "../../mapping/mapping.ts";
import { common } from "../../mapping/common-value.ts";

export const INSTANCE = "srl_nokia-network-instance:network-instance";
export const INTERFACE = "srl_nokia-interfaces:interface";
export const TAG = "vlan/encap/single-tagged/vlan-id";

/** A new device has no default network instance. */
export function networkInstance(root: ConfigNode, vrf: string | undefined): ConfigNode {
  if (vrf !== undefined) return root.for("vrf").at(INSTANCE, vrf).require(`VRF ${vrf}`, "type");
  const usual = root.at(INSTANCE, "default");
  const isRenamed = (each: ConfigNode): boolean => isDefault(each) && !isFutureBridge(root, each);
  return (usual.exists() ? usual : (root.entries(INSTANCE).find(isRenamed) ?? usual)).share();
}

/** A native setting may create a MAC-VRF before its VLAN resource gives it a type. */
function isFutureBridge(root: ConfigNode, instance: ConfigNode): boolean {
  const isNamed = root.bridgeIds.has(instance.key) || idInName(instance.key) !== undefined;
  return isNamed && !instance.exists("type") && !instance.isUnowned;
}

function isDefault(instance: ConfigNode): boolean {
  return instance.key === "default" || (instance.exists() && instance.effective("type") === "default");
}

export function vrfOf(instance: ConfigNode): string | undefined {
  return isDefault(instance) ? undefined : instance.key;
}

export function isBridge(instance: ConfigNode): boolean {
  return instance.effective("type") === "mac-vrf";
}

/** `PORT` stands for `PORT.0`. */
export function subinterfaceName(name: string): string {
  const { port, unit } = splitName(name);
  return `${port}.${String(unit)}`;
}

export function subinterfaceOf(root: ConfigNode, name: string): ConfigNode {
  const { port, unit } = splitName(name);
  return root.at(INTERFACE, port).at("subinterface", unit);
}

/** The subinterface that a list entry names, by `interface-ref` or else by its key. */
export function referredName(entry: ConfigNode): string {
  const port = entry.value("interface-ref/interface");
  return port === undefined ? entry.key : `${port}.${entry.value("interface-ref/subinterface") ?? "0"}`;
}

interface Member {
  readonly instance: ConfigNode;
  readonly entry: ConfigNode;
}

/** The members of either the MAC-VRFs or the other network instances, by the name of their subinterface. */
class Members {
  readonly #root: ConfigNode;
  readonly #index: EntryKeys;

  constructor(root: ConfigNode, index: EntryKeys) {
    this.#root = root;
    this.#index = index;
  }

  get(subinterface: string): Member | undefined {
    const entry = this.#root.entriesBy(this.#index, subinterface).at(-1);
    return entry && { instance: entry.parent, entry };
  }

  has(subinterface: string): boolean {
    return this.get(subinterface) !== undefined;
  }
}

const ROUTED_MEMBERS: EntryKeys = {
  list: `${INSTANCE}/interface`,
  keysOf: (entry) => (isBridge(entry.parent) ? [] : [referredName(entry)]),
};
const BRIDGED_MEMBERS: EntryKeys = {
  list: `${INSTANCE}/interface`,
  keysOf: (entry) => (isBridge(entry.parent) ? [referredName(entry)] : []),
};
const BRIDGES_BY_ID: EntryKeys = {
  list: INSTANCE,
  keysOf: (instance, root) => (isBridge(instance) ? [configuredId(root, instance)] : []),
};

const statedNames = new WeakMap<BridgeIds, ReadonlyMap<number, readonly string[]>>();

/** The MAC-VRFs to which documents give this ID. */
export function statedBridges({ bridgeIds }: ConfigNode, id: number): readonly string[] {
  const byId = getOrCreate(statedNames, bridgeIds, () => {
    const names = new Map<number, string[]>();
    for (const [name, vlan] of bridgeIds) appendTo(names, vlan, name);
    return names;
  });
  return byId.get(id) ?? [];
}

/** Which subinterface is in which network instance, and which MAC-VRF is which VLAN. */
export class Instances {
  readonly routed: Members;
  readonly bridged: Members;
  readonly #root: ConfigNode;
  readonly #claims = new Map<number, readonly string[]>();
  readonly #ids = new Map<string, number | undefined>();

  constructor(root: ConfigNode) {
    this.#root = root;
    this.routed = new Members(root, ROUTED_MEMBERS);
    this.bridged = new Members(root, BRIDGED_MEMBERS);
  }

  get bridges(): ConfigNode[] {
    return this.#root.entries(INSTANCE).filter(isBridge);
  }

  #claimants(id: number): readonly string[] {
    const root = this.#root;
    const stated = statedBridges(root, id).map((name) => root.at(INSTANCE, name));
    const all = [...root.entriesBy(BRIDGES_BY_ID, id), ...stated.filter((each) => this.claimOf(each) === id)];
    return [...new Set(all.map(({ key }) => key))];
  }

  /** The MAC-VRFs that may be this VLAN. */
  candidates(id: number): readonly string[] {
    const claims = getOrCreate(this.#claims, id, () => this.#claimants(id));
    return claims.length > 1 && this.#root.at(INSTANCE, bridgeName(id)).exists() ? [bridgeName(id)] : claims;
  }

  /** Other MAC-VRFs may claim the same ID. */
  claimOf(bridge: ConfigNode): number | undefined {
    return getOrCreate(this.#ids, bridge.key, () => (isBridge(bridge) ? claimedId(this.#root, bridge) : undefined));
  }

  withoutId(): ConfigNode[] {
    return this.bridges.filter((each) => this.claimOf(each) === undefined);
  }

  idOf(bridge: ConfigNode | undefined): number | undefined {
    const id = bridge && this.claimOf(bridge);
    const names = id === undefined ? [] : this.candidates(id);
    return names.length === 1 && names[0] === bridge?.key ? id : undefined;
  }

  vlanOf(subinterface: string): number | undefined {
    return this.idOf(this.bridged.get(subinterface)?.instance);
  }

  /** Puts a subinterface into the MAC-VRF of a VLAN. `moves` takes it out of another one. */
  joinVlan(field: string, id: number, subinterface: string, moves = false): void {
    const root = this.#root.for(field);
    const [name = bridgeName(id), other] = this.candidates(id);
    if (other !== undefined) root.refuse("InvalidArgument", field, ambiguity(id, [name, other]));
    const bridge = root.at(INSTANCE, name);
    const untagged = (bridge.exists() ? [] : this.withoutId())
      .slice(0, 3)
      .map(({ key }) => key)
      .join(" or ");
    const hint = untagged && ` (if that is MAC-VRF ${untagged}, give its name as bridge in a VLAN resource)`;
    bridge.require(`VLAN ${String(id)}${hint}`, "type");
    if (!bridge.exists()) return;
    const present = this.bridged.get(subinterface);
    const leaves = moves && present !== undefined && present.instance.key !== name;
    if (leaves) present.entry.for(field).remove();
    attach(bridge, subinterface, leaves ? undefined : present).item();
  }
}

/** Without `vrf`, a subinterface stays in its network instance, unless it `leaves` that for the default one. */
export function joinVrf(root: ConfigNode, vrf: string | undefined, subinterface: string, leaves: boolean): void {
  const present =
    memberOf(root.at(INSTANCE, vrf ?? "default"), subinterface) ?? new Instances(root).routed.get(subinterface);
  const instance = networkInstance(root, vrf ?? (present && !leaves ? vrfOf(present.instance) : undefined));
  const moves = present !== undefined && present.instance.key !== instance.key;
  if (moves) present.entry.for("vrf").remove();
  attach(instance, subinterface, moves ? undefined : present);
}

/** Puts an IRB subinterface into the MAC-VRF of a VLAN. With `mayStay`, it does not leave a MAC-VRF that is no VLAN. */
export function joinBridge(root: ConfigNode, id: number, subinterface: string, mayStay: boolean): void {
  const usual = memberOf(root.for("vlan").at(INSTANCE, bridgeName(id)), subinterface);
  if (usual !== undefined) {
    attach(usual.instance.require(`VLAN ${String(id)}`, "type"), subinterface, usual);
    return;
  }
  const instances = new Instances(root);
  const present = instances.bridged.get(subinterface);
  const stays = mayStay && present !== undefined && instances.idOf(present.instance) === undefined;
  if (stays) present.entry.keepPresent("");
  else instances.joinVlan("vlan", id, subinterface, true);
}

/** Saves the search through all network instances in the usual case. */
function memberOf(instance: ConfigNode, subinterface: string): Member | undefined {
  const entry = instance.at("interface", subinterface);
  return entry.exists() ? { instance, entry } : undefined;
}

/** A subinterface belongs to at most one routing instance and one MAC-VRF. */
function attach(instance: ConfigNode, subinterface: string, present: Member | undefined): ConfigNode {
  if (present !== undefined && present.instance.key !== instance.key)
    instance.refuse(
      "InvalidArgument",
      "name",
      `${subinterface} is in network instance ${present.instance.key}; remove the subinterface from it first`,
    );
  return instance.at("interface", present?.entry.key ?? subinterface).share();
}

export function bridgeName(id: number): string {
  return `vlan-${String(id)}`;
}

/** The configuration outranks a document's statement. */
export function claimedId(root: ConfigNode, bridge: ConfigNode): number | undefined {
  return configuredId(root, bridge) ?? root.bridgeIds.get(bridge.key);
}

/** The ID in the name of a MAC-VRF, else the one tag of its subinterfaces. */
export function configuredId(root: ConfigNode, bridge: ConfigNode): number | undefined {
  const tags = (): number[] =>
    bridge.entries("interface").flatMap((entry) => subinterfaceOf(root, referredName(entry)).number(TAG) ?? []);
  return idInName(bridge.key) ?? common(tags());
}

function idInName(name: string): number | undefined {
  const id = Number(/^vlan[-_]?(\d+)$/iu.exec(name)?.[1]);
  return id >= 1 && id <= 4094 ? id : undefined;
}

export function ambiguity(id: number, names: readonly string[]): string {
  return `the MAC-VRFs ${names.slice(0, 2).join(" and ")} both use VLAN ${String(id)}; configure them with rules`;
}
