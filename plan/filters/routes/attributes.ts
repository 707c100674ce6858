/** The attributes of a route that a filter can test. */
import type { Attribute } from "../conditions.ts";
import type { Attributes } from "../filter-change.ts";

export type Value = readonly string[];

interface AttributeKind {
  readonly label: string;
  /** `set`: a route may have several. `single`: it has one, so two values exclude each other. */
  readonly shape: "set" | "path" | "single";
  /** Values that no filter is likely to name. The first is that of a route which does not state the attribute. */
  readonly plain: readonly [Value, ...Value[]];
}

export const ATTRIBUTES: Readonly<Record<Attribute, AttributeKind>> = {
  protocol: {
    label: "protocol",
    shape: "single",
    plain: [["bgp"], ["static"], ["connected"], ["ospf"], ["isis"], ["aggregate"]],
  },
  asPath: { label: "AS path", shape: "path", plain: [[], ["64496"], ["64497", "64496"], ["7"]] },
  communities: { label: "community", shape: "set", plain: [[], ["64496:1"], ["7:7"]] },
  largeCommunities: { label: "large community", shape: "set", plain: [[]] },
  extendedCommunities: { label: "extended community", shape: "set", plain: [[]] },
  interfaces: { label: "interface", shape: "set", plain: [[]] },
  tag: { label: "tag", shape: "single", plain: [["0"], ["64496"]] },
  metric: { label: "metric", shape: "single", plain: [["0"], ["64496"]] },
  // A route from an external peer has none when the import policy tests it.
  localPreference: { label: "local preference", shape: "single", plain: [[]] },
  origin: { label: "origin", shape: "single", plain: [["igp"], ["incomplete"], ["egp"]] },
  routeType: { label: "route type", shape: "single", plain: [[]] },
  sourceVrf: { label: "source VRF", shape: "single", plain: [[]] },
  rpki: { label: "RPKI state", shape: "single", plain: [[]] },
};

export function valueIn(attributes: Attributes, attribute: Attribute): Value {
  const value = attributes[attribute] ?? ATTRIBUTES[attribute].plain[0];
  return typeof value === "string" ? value.split(" ").filter(Boolean) : value;
}

/** `AS path 64501`, for each attribute that is stated. */
export function attributeTexts(attributes: Attributes): readonly string[] {
  const stated = (Object.keys(ATTRIBUTES) as Attribute[]).filter((name) => attributes[name] !== undefined);
  return stated.map((name) => [ATTRIBUTES[name].label, ...valueIn(attributes, name)].join(" "));
}
