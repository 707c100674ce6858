/** The name of the service that fixes one rule on one device. */
import { digestOf } from "../../../graph/canonical-json.ts";

const MAX_NAME = 63;

/** A name that has to be altered gets a digest, so that `SW.1` and `sw-1` stay apart. */
export function fixServiceName(rule: string, device: string): string {
  const name = `fix-${rule}-${device}`;
  const valid = name.toLowerCase().replaceAll(/[^a-z0-9]/gu, "-");
  if (valid === name && name.length <= MAX_NAME) return name;
  const suffix = `-${digestOf(name).slice(-8)}`;
  return valid.slice(0, MAX_NAME - suffix.length) + suffix;
}
