import { isDeepStrictEqual } from "node:util";
import { EXISTING_SECRET } from "../../../resources/mapping/config-node.ts";

/** The fields of `wanted` that `read` does not give back. `read` may state more: the values that the device implies. */
export function missingFields(read: unknown, wanted: unknown, isOrdered: boolean, path = ""): string[] {
  if (wanted === undefined) return [];
  if (typeof wanted !== "object" || wanted === null || typeof read !== "object" || read === null)
    return read === wanted ? [] : [path];
  if ("secretRef" in wanted) return isDeepStrictEqual(read, EXISTING_SECRET) ? [] : [path];
  if (Array.isArray(wanted) && Array.isArray(read)) {
    const isRead = (each: unknown, index: number): boolean =>
      (isOrdered ? [read[index]] : read).some((other) => missingFields(other, each, isOrdered).length === 0);
    return read.length === wanted.length && wanted.every(isRead) ? [] : [path];
  }
  return Object.entries(wanted).flatMap(([key, value]) =>
    missingFields(Reflect.get(read, key), value, isOrdered && key !== "attach", path === "" ? key : `${path}.${key}`),
  );
}
