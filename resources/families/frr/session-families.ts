/** Writes the lines of a peer or peer group in the address families. */
import { type AddressFamily, DIRECTIONS, type Direction } from "../../kinds/bgp.ts";
import { allOf } from "../../kinds/fields.ts";
import type { ConfigNode } from "../../mapping/config-node.ts";
import { nameList } from "../../mapping/whole-objects.ts";
import { BLOCKS } from "./instances.ts";
import { linesIn } from "./lines.ts";
import {
  CLIENT,
  INOUT,
  type Neighbor,
  familyChain,
  firstIn,
  inheritsFamily,
  isExternal,
  routeMapOf,
} from "./neighbor.ts";
import { requireRouteMap } from "./route-map.ts";
import { type Settings, needsLine, setFlag } from "./session.ts";

export interface FamilyEdit {
  /** The families that get the settings of the spec. */
  readonly wanted: readonly AddressFamily[];
  /** The families whose activation the document decides: those in `wanted` are active, and the others are not. */
  readonly decided: readonly AddressFamily[];
  /** The families that were active before the put. */
  readonly before: readonly AddressFamily[];
}

const ACTIVATION_LINES = ["activate", "no-activate"];

export function setFamilies(neighbor: Neighbor, spec: Settings, edit: FamilyEdit): void {
  refuseImpossible(neighbor, spec, edit);
  for (const family of edit.decided) {
    const isWanted = edit.wanted.includes(family);
    setActivation(neighbor, family, isWanted);
    if (!isWanted && edit.before.includes(family)) dropSettings(neighbor, family);
  }
  for (const family of edit.wanted)
    setFlag(familyChain(neighbor, BLOCKS[family]), CLIENT, spec.routeReflectorClient, "routeReflectorClient");
  for (const direction of DIRECTIONS) setPolicy(neighbor, direction, allOf(spec[`${direction}Policy`]), edit.wanted);
}

function refuseImpossible(neighbor: Neighbor, spec: Settings, { wanted }: FamilyEdit): void {
  const { root, vrf } = neighbor.instance;
  if (wanted.length === 0 && Boolean(spec.importPolicy ?? spec.exportPolicy ?? spec.routeReflectorClient))
    root.refuse("InvalidArgument", "addressFamilies", "it has no active address family; list one");
  if (vrf !== undefined && wanted.some((family) => family.startsWith("vpn")))
    root.refuse("UnsupportedField", "addressFamilies", "FRR has vpnv4 and vpnv6 only in the default VRF");
  if (spec.routeReflectorClient === true && isExternal(neighbor, spec) === true)
    root.refuse("InvalidArgument", "routeReflectorClient", "only an iBGP peer can be a client; omit the field");
}

/** FRR shows a line only if the neighbor differs from its group, or without one from the instance's default. */
function setActivation(neighbor: Neighbor, family: AddressFamily, isWanted: boolean): void {
  const entry = familyChain(neighbor, BLOCKS[family])[0].for("addressFamilies");
  const lineFor = (isOn: boolean): string => (isOn || family === "ipv4" ? "activate" : "no-activate");
  const isInherited = inheritsFamily(neighbor, BLOCKS[family]) === isWanted;
  const opposite = lineFor(!isWanted);
  if (!isInherited) entry.set(lineFor(isWanted), family !== "ipv4" || isWanted);
  if (isInherited ? isWanted || entry.exists(opposite) : family !== "ipv4" && entry.exists(opposite))
    entry.remove(opposite);
}

function dropSettings(neighbor: Neighbor, family: AddressFamily): void {
  const [entry] = familyChain(neighbor, BLOCKS[family]);
  const settings = linesIn(entry).filter(({ name }) => !ACTIVATION_LINES.includes(name));
  const unstated = nameList(settings.map((line) => (line.isUnowned ? line.name : undefined)));
  for (const line of settings) line.drop();
  if (unstated !== undefined) entry.warn("addressFamilies", `also deletes these settings for ${family}: ${unstated}`);
}

function setPolicy(
  neighbor: Neighbor,
  direction: Direction,
  [policy, second]: readonly string[],
  families: readonly AddressFamily[],
): void {
  if (policy === undefined) return;
  const field = `${direction}Policy`;
  const root = neighbor.instance.root.for(field);
  if (second !== undefined) root.refuse("UnsupportedField", field, "FRR takes one route map; join the policies");
  const read = (entry: ConfigNode): string | undefined => routeMapOf(entry, direction);
  const chains = families.map((family) => familyChain(neighbor, BLOCKS[family]));
  const isAttached = chains.every((chain) => firstIn(chain, read) === policy);
  requireRouteMap(root, policy, isAttached);
  for (const chain of chains)
    if (needsLine(chain, read, policy)) chain[0].set(`route-map-${INOUT[direction]}`, policy, field);
}
