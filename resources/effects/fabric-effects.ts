/** The adjacencies and VNIs that a change loses. */
import { type CodedText, coded } from "../../model/coded-text.ts";
import { formatInstancePath, pathsAndAncestors } from "../../model/path.ts";
import { findNode } from "../../model/tree.ts";
import { ConfigChange } from "./config-change.ts";
import type { EvpnSpec } from "../kinds/evpn.ts";
import type { IsisSpec } from "../kinds/isis.ts";
import type { VrfSpec } from "../kinds/network.ts";
import { listed } from "../spec-differences.ts";
import { labelOf, replaced, when } from "./wording.ts";

export function lostAdjacencies({ interfaces }: IsisSpec, after?: IsisSpec): CodedText[] {
  const remaining = new Map(after?.interfaces.map((each) => [each.name, each]));
  return interfaces.flatMap(({ name, passive = false, pointToPoint = false }) => {
    const now = remaining.get(name);
    if (passive)
      return now === undefined
        ? coded("lost-isis-interface", [name], `IS-IS no longer advertises ${name}`)
        : when(now.passive !== true, coded("isis-active", [name], `${name} is no longer passive in IS-IS`));
    if (now === undefined || now.passive === true)
      return coded("lost-adjacencies", [name], `IS-IS loses its adjacencies on ${name}`);
    return when(
      pointToPoint !== (now.pointToPoint ?? false),
      coded(
        "changed-circuit-type",
        [name],
        `IS-IS loses its adjacencies on ${name} until the neighbor has the same circuit type`,
      ),
    );
  });
}

export function activeInterfaces({ interfaces }: IsisSpec): string[] {
  return interfaces.flatMap(({ name, passive }) => (passive === true ? [] : name));
}

export function isisEffects(before: IsisSpec, after: IsisSpec, label: string): CodedText[] {
  const resets = [
    ...replaced(label, "NET", before.net, after.net),
    ...replaced(label, "level", before.level, after.level),
  ];
  const active = activeInterfaces(before);
  const consequence = active.length === 0 ? "" : `, which resets its adjacencies on ${listed(active)}`;
  return [
    ...resets.map(({ code, values, message }) => coded(code, [...values, active], message + consequence)),
    ...when(
      before.ipv6 !== after.ipv6,
      coded(
        "routes-ipv6",
        [label, after.ipv6 === true],
        `${label} ${after.ipv6 === true ? "now" : "no longer"} routes IPv6`,
      ),
    ),
    ...lostAdjacencies(before, after),
  ];
}

export function lostVni({ vni, vlan, vrf = "" }: EvpnSpec): CodedText {
  const label = vlan === undefined ? `VRF ${vrf}` : `VLAN ${String(vlan)}`;
  return coded("lost-vni", [label, vni], `${label} loses VNI ${String(vni)}`);
}

/** Also for a VRF. */
export function targetEffects(before: Omit<VrfSpec, "name">, after: Omit<VrfSpec, "name">, label: string): CodedText[] {
  return [
    ...replaced(label, "route distinguisher", before.routeDistinguisher, after.routeDistinguisher),
    ...replaced(label, "import target", before.importTarget, after.importTarget),
    ...replaced(label, "export target", before.exportTarget, after.exportTarget),
  ];
}

export function evpnEffects(before: EvpnSpec, after: EvpnSpec, label: string): CodedText[] {
  return [
    ...when(before.vni !== after.vni, lostVni(before)),
    ...targetEffects(before, after, label),
    ...replaced(label, "EVI", before.evi, after.evi),
  ];
}

/** A VLAN that is meant to span the fabric, or to be an existing bridge, would otherwise stay local unnoticed. */
export function localBridgeWarnings(change: ConfigChange): CodedText[] {
  const { before, after } = change.of("VLAN");
  const created = (before === after ? [] : [...after.values()]).filter(
    ({ paths: [entry] }) => entry !== undefined && findNode(change.trees.before, entry) === undefined,
  );
  if (created.length === 0 || change.of("VTEP").after.size === 0) return [];
  const instances = [...change.of("EVPNInstance").after.values()];
  const withVni = pathsAndAncestors(instances.flatMap(({ paths }) => paths.map(formatInstancePath)));
  return created
    .filter(({ paths }) => !paths.some((path) => withVni.has(formatInstancePath(path))))
    .map((vlan) => labelOf("VLAN", vlan))
    .map((label) =>
      coded("local-bridge", [label], `${label} is a new bridge without a VNI, so it does not reach other VTEPs`),
    );
}

/** For a VTEP that is removed or gets another source. */
export function interruptedVnis(change: ConfigChange): CodedText[] {
  const vnis = [...change.of("EVPNInstance").before.values()].flatMap(({ spec }) => spec?.vni.toString() ?? []);
  return when(vnis.length > 0, coded("lost-tunnels", [vnis], `the tunnels of VNI ${listed(vnis)} go down`));
}
