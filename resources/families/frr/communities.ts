/** Standard communities. FRR prints the well-known ones by name, and sorts them by value. */
import { keyWith } from "../../mapping/policy-fields.ts";

/** By the notation of documents. */
const NAMES: Readonly<Record<string, string>> = {
  "65535:0": "graceful-shutdown",
  "65535:1": "accept-own",
  "65535:6": "llgr-stale",
  "65535:7": "no-llgr",
  "65535:8": "accept-own-nexthop",
  "65535:666": "blackhole",
  "no-export-subconfed": "local-AS",
  "65535:65284": "no-peer",
};

const NUMBERS: Readonly<Record<string, string>> = {
  "no-export": "65535:65281",
  "no-advertise": "65535:65282",
  "no-export-subconfed": "65535:65283",
};

export function membersIn(text: string): string[] {
  return text.split(" ").map((word) => keyWith(NAMES, word) ?? word);
}

export function membersText(members: readonly string[]): string {
  const sorted = [...members].sort((a, b) => valueOf(a) - valueOf(b));
  return sorted.map((member) => NAMES[member] ?? member).join(" ");
}

function valueOf(member: string): number {
  const [high = 0, low = 0] = (NUMBERS[member] ?? member).split(":").map(Number);
  return high * 65_536 + low;
}
