/** Where an OSPF interface is an entry of its area, moving it deletes that entry with its settings. */
import type { OspfSpec } from "../kinds/routing.ts";
import type { ConfigNode } from "./config-node.ts";

type OspfInterface = OspfSpec["areas"][number]["interfaces"][number];

/** `leafs` has the names of the leafs for each field. Refuses if the entry has a setting that `wanted` does not state. */
export function leaveArea(
  entry: ConfigNode,
  wanted: OspfInterface,
  leafs: Readonly<Record<keyof OspfInterface, readonly string[]>>,
): void {
  const fields = (["name", "passive", "cost", "pointToPoint"] as const).filter((field) => wanted[field] !== undefined);
  const stated = fields.flatMap((field) => leafs[field]);
  const lost = entry
    .children()
    .flatMap(leafNames)
    .find((name) => !stated.includes(name));
  if (lost === undefined) entry.remove();
  else
    entry.refuse(
      "InvalidArgument",
      "areas",
      `${wanted.name} is in another area, and moving it would delete its ${lost}; remove it from that area first`,
    );
}

function leafNames(node: ConfigNode): string[] {
  const children = node.children();
  return children.length === 0 ? [node.name] : children.flatMap(leafNames);
}
