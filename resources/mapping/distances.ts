/** A static route's preference is one number, but each platform ranks the routing protocols differently. */
import type { ResourceRequest } from "../family.ts";
import type { RouteSpec } from "../kinds/routing.ts";
import type { ConfigNode } from "./config-node.ts";

type Distances = Readonly<Record<"OSPF" | "external OSPF" | "eBGP" | "iBGP", number>>;

const CISCO: Distances = { OSPF: 110, "external OSPF": 110, eBGP: 20, iBGP: 200 };
const JUNOS: Distances = { OSPF: 10, "external OSPF": 150, eBGP: 170, iBGP: 170 };

/** The defaults. */
const DISTANCES = {
  "IOS-XE": CISCO,
  "IOS-XR": CISCO,
  "NX-OS": CISCO,
  FRR: CISCO,
  EOS: { ...CISCO, eBGP: 200 },
  Junos: JUNOS,
  "SR Linux": JUNOS,
} as const;

export type Platform = keyof typeof DISTANCES;

/** Without a platform, the rank is known only if all platforms agree on it. */
export function stateRank({ root, spec }: ResourceRequest<RouteSpec>, platform?: Platform): void {
  for (const preference of new Set([spec, ...(spec.nextHops ?? [])].flatMap((each) => each.preference ?? [])))
    stateOne(root, preference, platform);
}

function stateOne(root: ConfigNode, preference: number, platform: Platform | undefined): void {
  const tables = platform === undefined ? Object.values(DISTANCES) : [DISTANCES[platform]];
  const [rank = "", ...others] = new Set(tables.map((distances) => rankOf(preference, distances)));
  const effect = others.length === 0 ? rank : "has an unknown rank against BGP and OSPF";
  const isUnusable = preference === 255 && (platform === "IOS-XE" || platform === "FRR");
  root.means({
    field: "preference",
    value: String(preference),
    platform: platform ?? "other platforms",
    effect: isUnusable ? "keeps the route out of the routing table" : effect,
  });
}

function rankOf(preference: number, distances: Distances): string {
  const parts = ["beats", "ties with", "loses to"].flatMap((verb, index) => {
    const protocols = Object.entries(distances).filter(([, each]) => Math.sign(preference - each) === index - 1);
    return protocols.length === 0 ? [] : `${verb} ${protocols.map(([name]) => name).join(", ")}`;
  });
  return `by default ${parts.join(" and ")}`;
}
