/** The settings of an OSPF interface that no document has, and on which its neighbors must agree. */
import type { Adjacencies, AdjacencySettings, Found } from "../family.ts";
import { withoutUnitZero } from "../kinds/routing.ts";
import type { ConfigNode } from "./config-node.ts";
import type { AreaModel } from "./ospf-areas.ts";

const HELLO_SECONDS = 10;
const HELLOS_UNTIL_DEAD = 4;

export function adjacenciesIn(
  { nodes }: Found,
  model: AreaModel,
  read: (entry: ConfigNode, area: ConfigNode) => AdjacencySettings,
): Adjacencies {
  const areas = nodes[0]?.entries(model.areas) ?? [];
  return new Map(
    areas.flatMap((area) =>
      area.entries(model.interfaces).map((entry) => [withoutUnitZero(model.nameOf(entry)), read(entry, area)] as const),
    ),
  );
}

/**
 * With the defaults of RFC 2328. Networks without broadcast have others. Only some platforms derive a missing dead interval
 * from the hello interval.
 */
export function ospfTimers(
  { network, hello, dead }: AdjacencySettings,
  derivesDead = false,
): Pick<AdjacencySettings, "network" | "hello" | "dead"> {
  const used = hello ?? (network === "broadcast" || network === "point-to-point" ? HELLO_SECONDS : undefined);
  const isDerived = used !== undefined && (derivesDead || used === HELLO_SECONDS);
  return { network, hello: used, dead: dead ?? (isDerived ? HELLOS_UNTIL_DEAD * used : undefined) };
}

/** For models with a container for each type. */
export function areaTypeOf(area: ConfigNode): AdjacencySettings["areaType"] {
  return (["stub", "nssa"] as const).find((type) => area.exists(type)) ?? "normal";
}

/** The defaults of a tunnel or a serial line differ from those of Ethernet, and among platforms. */
export function isEthernet(port: string): boolean {
  return !/^(?:tun|gre|gr-|ip-|st\d|vti|wg|ppp|pos|so-|serial|dialer|multilink|virtual)/iu.test(port);
}

/** The network type of an interface that states none. */
export function defaultNetwork(port: string): string | undefined {
  return isEthernet(port) ? "broadcast" : undefined;
}
