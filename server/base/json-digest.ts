import serialize from "canonicalize";
import { digestOf } from "../../graph/canonical-json.ts";

/** Members that are undefined do not count. */
export function jsonDigest(value: object): string {
  return digestOf(serialize(value) ?? "");
}
