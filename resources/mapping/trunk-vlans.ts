/** The VLANs of a trunk after a put, and their entries in a list that may hold ranges. */
import type { ResourceRequest } from "../family.ts";
import { ALL_VLANS, type InterfaceSpec, type Trunk } from "../kinds/interface.ts";
import { vlanRanges } from "../kinds/notation.ts";
import type { ConfigNode } from "./config-node.ts";

type Request = ResourceRequest<InterfaceSpec>;

export interface PresentVlans {
  readonly isTrunk: boolean;
  /** Of a port that is no trunk yet: those that it would carry as one. */
  readonly carried: readonly number[];
  readonly nativeVlan: number | undefined;
  /** A document that does not say `exclusive` replaces them. */
  readonly areReplaced: boolean;
}

export interface TrunkEdit {
  /** Sorted. */
  readonly result: readonly number[];
  /** The part of the result that the document needs. */
  readonly wanted: ReadonlySet<number>;
  /** The native VLAN, if the document needs it without listing it. */
  readonly implied?: number | undefined;
}

export function trunkOf(spec: InterfaceSpec | undefined): Trunk | undefined {
  return spec?.switchport?.mode === "trunk" ? spec.switchport : undefined;
}

/** The VLANs of the previous document, if this one no longer has a list. */
export function deletedList({ spec, previous }: Request): readonly number[] {
  const before = trunkOf(previous)?.vlans;
  return Array.isArray(before) && trunkOf(spec)?.vlans === undefined ? before : [];
}

function leavingVlans(request: Request): ReadonlySet<number> {
  return new Set([...request.dropped("switchport.vlans").map(Number), ...deletedList(request)]);
}

/** The document stops listing a VLAN that stays its native VLAN. */
export function unlistsNative({ spec, dropped, previous }: Request): boolean {
  const { nativeVlan = 0 } = trunkOf(spec) ?? {};
  const before = trunkOf(previous)?.vlans ?? [];
  return dropped("switchport.vlans").includes(String(nativeVlan)) && (before === "all" || before.includes(nativeVlan));
}

export function editTrunk(request: Request, present: PresentVlans): TrunkEdit {
  const { root, spec, exclusive } = request;
  const { vlans } = trunkOf(spec) ?? {};
  if (vlans === "all") return { result: ALL_VLANS, wanted: new Set(ALL_VLANS) };
  const implied = impliedNative(request, present);
  const wanted = new Set([...(vlans ?? []), ...(implied === undefined ? [] : [implied])]);
  const isReplaced = exclusive === undefined ? present.areReplaced : exclusive || !present.isTrunk;
  const gone = leavingVlans(request);
  const others = vlans !== undefined && isReplaced ? [] : present.carried.filter((id) => !gone.has(id));
  const result = [...new Set([...others, ...wanted])].sort((a, b) => a - b);
  // The configuration may no longer show the list that the put deletes.
  const before = trunkOf(request.present?.spec)?.vlans ?? others;
  const hasOthers = before === "all" || before.some((id) => !gone.has(id) && id !== implied);
  if (vlans !== undefined || gone.size === 0 || hasOthers) return { result, wanted, implied };
  // Without a list a trunk carries every VLAN, or is invalid.
  const message = `without vlans, ${spec.name} would carry all VLANs, not only ${vlanRanges(deletedList(request))}`;
  if (spec.switchport === undefined || exclusive === undefined) root.warn("switchport", message);
  else root.refuse("InvalidArgument", "switchport", `${message}; list a VLAN, give vlans: all, or delete switchport`);
  return { result: ALL_VLANS, wanted: new Set(ALL_VLANS) };
}

/** A trunk that already leaves out its native VLAN does so on purpose. */
function impliedNative(request: Request, present: PresentVlans): number | undefined {
  const { vlans = [], nativeVlan } = trunkOf(request.spec) ?? {};
  if (nativeVlan === undefined || vlans === "all" || vlans.includes(nativeVlan)) return undefined;
  if (nativeVlan !== present.nativeVlan) return nativeVlan;
  if (!present.carried.includes(nativeVlan)) return undefined;
  if (!unlistsNative(request)) return nativeVlan;
  if (request.exclusive !== undefined) return undefined;
  request.root.warn("switchport.vlans", `VLAN ${String(nativeVlan)} stays, because it is the native VLAN`);
  return nativeVlan;
}

export interface VlanEntry {
  /** Undefined stands for a trunk that carries all VLANs because it has no entries. */
  readonly node: ConfigNode | undefined;
  readonly ids: readonly number[];
}

export interface VlanList {
  readonly list: ConfigNode;
  readonly entries: readonly VlanEntry[];
  /** Between the ends of a range. */
  readonly separator: string;
}

/** Keeps the entries that fit the result, and splits the others. Returns the wanted VLANs that still need an entry. */
export function editEntries(request: Request, edit: TrunkEdit, { list, entries, separator }: VlanList): number[] {
  const [{ exclusive }, { wanted, implied }] = [request, edit];
  const gone = leavingVlans(request);
  const [result, missing] = [new Set(edit.result), new Set(edit.result)];
  const split = new Set<number>();
  for (const { node, ids } of entries) {
    if (!ids.every((id) => result.has(id))) {
      // An entry that came after an exclusive put is an override, which only a repair deletes.
      if (exclusive !== true || ids.some((id) => gone.has(id))) node?.drop();
      // A short list in place of all VLANs is written as on a new trunk.
      if (ids.length < ALL_VLANS.length || result.size > ids.length / 2) for (const id of ids) split.add(id);
      continue;
    }
    for (const id of ids) missing.delete(id);
    if (node === undefined || !ids.some((id) => wanted.has(id))) continue;
    if (ids.every((id) => wanted.has(id) && (exclusive === true || id !== implied))) list.set("", node.key);
    else if (exclusive === false || ids.every((id) => wanted.has(id))) list.share("", node.key);
    else node.dependOn("");
  }
  const ranges = (isIn: (id: number) => boolean): string[] => {
    const ids = [...missing].filter(isIn);
    return ids.length === 0 ? [] : vlanRanges(ids).replaceAll("-", separator).split(",");
  };
  for (const range of ranges((id) => wanted.has(id) && split.has(id))) list.set("", range);
  for (const range of ranges((id) => !wanted.has(id))) list.carry("", range);
  return [...missing].filter((id) => wanted.has(id) && !split.has(id));
}
