/** Digests of the settings that decide who may change what. */
import { z } from "zod";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";

/** By the name of the setting. */
export const policyDigests = z.record(z.string(), z.string());
export type PolicyDigests = Readonly<z.infer<typeof policyDigests>>;

/** A setting that only one release knows is no difference. */
export function differingSettings(one: PolicyDigests, other: PolicyDigests): readonly string[] {
  return Object.keys(one).filter((name) => name in other && one[name] !== other[name]);
}

export function shortDigest(digests: PolicyDigests): string {
  return digestOf(canonicalJson(digests)).slice(0, 12);
}
