/** Standard communities. FRR prints the well-known ones by name, and sorts them by value. */
import type { ConfigNode } from "../../mapping/config-node.ts";
import { keyWith, refuseOtherCommunities } from "../../mapping/policy-fields.ts";
import { isRelease8 } from "./lines.ts";

/** By the notation of documents. */
const NAMES: Readonly<Record<string, string>> = {
  "65535:0": "graceful-shutdown",
  "65535:1": "accept-own",
  "65535:2": "route-filter-translated-v4",
  "65535:3": "route-filter-v4",
  "65535:4": "route-filter-translated-v6",
  "65535:5": "route-filter-v6",
  "65535:6": "llgr-stale",
  "65535:7": "no-llgr",
  "65535:8": "accept-own-nexthop",
  "65535:666": "blackhole",
  "no-export-subconfed": "local-AS",
  "65535:65284": "no-peer",
};

/** A document may give these by name or by number. They are read by name. */
const NUMBERS: Readonly<Record<string, string>> = {
  "no-export": "65535:65281",
  "no-advertise": "65535:65282",
  "no-export-subconfed": "65535:65283",
};

export function membersIn(text: string): string[] {
  return text.split(" ").map((word) => keyWith(NAMES, word) ?? word);
}

/** The members as they are read back, each once. Refuses those that FRR cannot express. */
export function plainMembers(root: ConfigNode, field: string, members: readonly string[]): readonly string[] {
  refuseOtherCommunities(root, field, members);
  if (members.includes("0:0") && isRelease8(root))
    root.refuse("UnsupportedField", field, "FRR 8 takes 0:0 for internet, which every route has");
  const plain = members.map((member) => keyWith(NUMBERS, member) ?? member);
  if (plain.some((member, at) => member !== members[at])) root.deviates(field);
  return [...new Set(plain)];
}

export function membersText(members: readonly string[]): string {
  const sorted = [...members].sort((a, b) => valueOf(a) - valueOf(b));
  return sorted.map((member) => NAMES[member] ?? member).join(" ");
}

function valueOf(member: string): number {
  const [high = 0, low = 0] = (NUMBERS[member] ?? member).split(":").map(Number);
  return high * 65_536 + low;
}
