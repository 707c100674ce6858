/** The VLANs that a plan leaves at only one end of a trunk. They may be pruned on purpose, so they give a warning. */
import { isPartOf } from "../../plan/state/expected-state.ts";
import { ALL_VLANS, carriedVlans } from "../../resources/kinds/interface.ts";
import { vlanRanges } from "../../resources/kinds/notation.ts";
import { type End, type Ends, reversed } from "./compare-ends.ts";
import { allPorts } from "./facts.ts";

const DEFAULT_VLAN = 1;

export function trunkWarnings(before: Ends, after: Ends): readonly string[] {
  if (![...before, ...after].some(({ port }) => port?.switchport?.mode === "trunk")) return [];
  const warnings = [
    missingWarning(before, after),
    missingWarning(reversed(before), reversed(after)),
    nativeWarning(before, after),
  ];
  return warnings.filter((each) => each !== undefined);
}

function missingWarning(before: Ends, after: Ends): string | undefined {
  const [own, other] = after;
  // To allow all VLANs asks for none of them.
  const wanted = allowsAll(other) ? vlansOf(before[1]) : vlansOf(other);
  const missing = missingVlans(after).difference(missingVlans(before)).intersection(new Set(wanted));
  if (missing.size === 0) return undefined;
  const vlans = `${missing.size === 1 ? "VLAN" : "VLANs"} ${vlanRanges([...missing].sort((a, b) => a - b))}`;
  return `${own.label} would not carry ${vlans}, which ${other.label} carries`;
}

function nativeWarning(before: Ends, after: Ends): string | undefined {
  if (!differInNativeVlan(after) || differInNativeVlan(before)) return undefined;
  const [own, other] = after;
  return `${own.label} would have the native VLAN ${String(nativeVlan(own))}, but ${other.label} has ${String(nativeVlan(other))}`;
}

function differInNativeVlan(ends: Ends): boolean {
  const [own, other] = ends.map(nativeVlan);
  return own !== undefined && other !== undefined && own !== other;
}

function nativeVlan({ port }: End): number | undefined {
  return port?.switchport?.mode === "trunk" ? (port.switchport.nativeVlan ?? DEFAULT_VLAN) : undefined;
}

/** Those that only the second end carries. */
function missingVlans([own, other]: Ends): ReadonlySet<number> {
  const carried = vlansOf(own);
  return carried === undefined ? new Set() : new Set(vlansOf(other)).difference(new Set(carried));
}

function allowsAll({ port }: End): boolean {
  return port?.switchport?.mode === "trunk" && port.switchport.vlans === "all";
}

/** A trunk's native VLAN counts. A routed port carries the tags of its subinterfaces. Undefined if they are not known. */
function vlansOf(end: End): readonly number[] | undefined {
  const { port, facts } = end;
  if (port === undefined) return undefined;
  if (port.switchport !== undefined) return allowsAll(end) ? ALL_VLANS : carriedVlans(port.switchport);
  const tags = allPorts(facts).flatMap(({ name, tag }) => (tag !== undefined && isPartOf(name, port.name) ? tag : []));
  return tags.length === 0 ? undefined : tags;
}
