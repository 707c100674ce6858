/** What an interface loses or opens. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { type InterfaceSpec, type Switchport, ALL_VLANS, isRouted } from "../kinds/interface.ts";
import { reservedRole, vlanRanges } from "../kinds/notation.ts";
import { missing, replaced, shutdown, when } from "./wording.ts";

export function interfaceEffects(before: InterfaceSpec, after: InterfaceSpec): CodedText[] {
  const { name } = after;
  const addresses = [...before.ipv4, ...before.ipv6];
  const oldVrf = before.vrf === undefined ? "the default VRF" : `VRF ${before.vrf}`;
  return [
    ...shutdown(name, before.enabled, after.enabled),
    ...missing(addresses, [...after.ipv4, ...after.ipv6]).map((address) => lostAddress(name, address)),
    ...when(
      before.vrf !== after.vrf && (before.vrf !== undefined || addresses.length > 0),
      // On some devices an interface that leaves its VRF is in none.
      coded(
        "changed-vrf",
        [name, before.vrf, after.vrf],
        after.vrf === undefined ? `${name} leaves ${oldVrf}` : `${name} moves from ${oldVrf} to VRF ${after.vrf}`,
      ),
    ),
    ...replaced(name, "VLAN tag", before.vlan, after.vlan),
    ...switchportEffects(before.switchport, after),
  ];
}

export function reservedAddressWarnings(
  before: InterfaceSpec | undefined,
  after: InterfaceSpec | undefined,
): CodedText[] {
  if (after === undefined) return [];
  return missing([...after.ipv4, ...after.ipv6], before && [...before.ipv4, ...before.ipv6]).flatMap((address) => {
    const role = reservedRole(address);
    return role === undefined
      ? []
      : coded(
          "reserved-address",
          [after.name, address],
          `${after.name} gets ${address}, which is ${role} of its subnet`,
        );
  });
}

function switchportEffects(before: Switchport | undefined, spec: InterfaceSpec): CodedText[] {
  const { name, switchport: after } = spec;
  if (after === undefined) {
    // A port without a mode may still switch, or negotiate a trunk.
    if (before === undefined) return [];
    if (isRouted(spec)) return [lostSwitchport(name)];
    return [coded("lost-mode", [name, before.mode], `${name} is no longer set to ${before.mode} mode`)];
  }
  if (before === undefined) return when(vlansOf(after)?.length === ALL_VLANS.length, allVlans(name));
  const [oldNative, native] = [before, after].map((port) => (port.mode === "trunk" ? port.nativeVlan : port.vlan));
  const isSameMode = before.mode === after.mode;
  return [
    ...replaced(name, "mode", before.mode, after.mode),
    ...vlanEffects(name, vlansOf(before), vlansOf(after), isSameMode && oldNative === native ? undefined : native),
    ...(isSameMode && after.mode === "trunk"
      ? [
          ...replaced(name, "native VLAN", oldNative, native),
          ...when(
            oldNative === undefined && native !== undefined,
            coded("new-native-vlan", [name, native], `${name} now has native VLAN ${String(native)}`),
          ),
        ]
      : []),
  ];
}

/** Undefined if they are not known. */
function vlansOf(port: Switchport): readonly number[] | undefined {
  if (port.mode === "access") return port.vlan === undefined ? undefined : [port.vlan];
  return port.vlans === "all" ? ALL_VLANS : port.vlans;
}

export function vlanEffects(
  name: string,
  before?: readonly number[],
  after?: readonly number[],
  newNative?: number,
): CodedText[] {
  if (after === undefined) return when(before !== undefined && before.length > 0, changedVlans(name));
  if (after.length === ALL_VLANS.length) return when(before?.length !== after.length, allVlans(name));
  const kept = [...new Set(after.concat(newNative ?? []))].sort((a, b) => a - b);
  const lost = missing(before, kept).sort((a, b) => a - b);
  if (lost.length === 0) return [];
  if (kept.length === 0) return [coded("lost-all-vlans", [name], `${name} no longer carries any VLAN`)];
  return lost.length > ALL_VLANS.length / 2 && kept.length < lost.length
    ? [
        coded(
          "lost-other-vlans",
          [name, vlanRanges(kept)],
          `${name} no longer carries any VLAN but ${vlanRanges(kept)}`,
        ),
      ]
    : [
        coded(
          "lost-vlans",
          [name, vlanRanges(lost)],
          `${name} no longer carries ${lost.length === 1 ? "VLAN" : "VLANs"} ${vlanRanges(lost)}`,
        ),
      ];
}

export function lostAddress(name: string, address: string): CodedText {
  return coded("lost-address", [name, address], `${name} loses address ${address}`);
}

export function lostSwitchport(name: string): CodedText {
  return coded("lost-switchport", [name], `${name} is no longer a switchport`);
}

export function changedVlans(name: string): CodedText {
  return coded("changed-vlans", [name], `the VLANs of ${name} change`);
}

function allVlans(name: string): CodedText {
  return coded("all-vlans", [name], `${name} now carries all VLANs`);
}
