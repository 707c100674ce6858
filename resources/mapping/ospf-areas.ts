/** For families in which an OSPF interface is an entry of its area. */
import type { ResourceRequest } from "../family.ts";
import { type OspfInterface, type OspfSpec, withoutUnitZero } from "../kinds/routing.ts";
import type { ConfigNode } from "./config-node.ts";

export interface AreaModel {
  /** The lists, from the process and from an area. */
  readonly areas: string;
  readonly interfaces: string;
  /** The interface of an entry. */
  readonly nameOf: (entry: ConfigNode) => string;
  /** The names of the leafs for each field. */
  readonly leafs: Readonly<Record<keyof OspfInterface, readonly string[]>>;
}

interface Area {
  readonly process: ConfigNode;
  readonly area: ConfigNode;
  readonly interfaces: readonly OspfInterface[];
  /** States an interface's entry in the area. `key` is that of its present one. */
  readonly write: (wanted: OspfInterface, key: string | undefined) => ConfigNode;
}

/** Writes the interfaces of an area, and takes them out of other areas. */
export function setInterfaces(
  { previous, present }: ResourceRequest<OspfSpec>,
  model: AreaModel,
  { process, area, interfaces, write }: Area,
): void {
  const byName = (areas: readonly ConfigNode[]): Map<string, ConfigNode> =>
    new Map(
      areas
        .flatMap((each) => each.entries(model.interfaces))
        .map((entry) => [withoutUnitZero(model.nameOf(entry)), entry]),
    );
  const elsewhere = (parent: ConfigNode | undefined): Map<string, ConfigNode> =>
    byName(parent?.entries(model.areas).filter(({ text }) => text !== area.text) ?? []);
  const [here, others, before] = [byName([area]), elsewhere(process), elsewhere(present?.nodes?.[0])];
  const [listed, earlier] = [namesOf(interfaces), namesOf(previous?.areas.flatMap((each) => each.interfaces) ?? [])];
  // An area goes with its last interface.
  if ([...here.keys()].every((name) => listed.has(name))) area.item();
  for (const wanted of interfaces) {
    const name = withoutUnitZero(wanted.name);
    write(wanted, here.get(name)?.key).item().succeeds(before.get(name));
    const other = here.has(name) || earlier.has(name) ? undefined : others.get(name);
    if (other !== undefined) leaveArea(other, wanted, model.leafs);
  }
}

function namesOf(interfaces: readonly OspfInterface[]): ReadonlySet<string> {
  return new Set(interfaces.map(({ name }) => withoutUnitZero(name)));
}

/** For an interface that no document listed. Refuses if its entry has a setting that `wanted` does not state. */
function leaveArea(entry: ConfigNode, wanted: OspfInterface, leafs: AreaModel["leafs"]): void {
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
