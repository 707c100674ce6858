import { compareText } from "../../model/compare-text.ts";
import type { Stored } from "../documents/fields.ts";
import type { goalChange } from "../documents/header-schema.ts";
import type { PlainJson, PlainJsonObject } from "../documents/plain-json.ts";

export type GoalChange = Stored<typeof goalChange>;

/**
 * How a goal file differs from the one before, member by member, in the order of names. A list is one value: in a command the place of a word
 * is its meaning. Needs canonical documents: equal values have equal texts.
 */
export function goalChanges(before: PlainJsonObject, after: PlainJsonObject, above = ""): readonly GoalChange[] {
  const names = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort(compareText);
  return names.flatMap((name): readonly GoalChange[] => {
    const path = `${above}/${name.replaceAll("~", "~0").replaceAll("/", "~1")}`;
    const [old, next] = [memberOf(before, name), memberOf(after, name)];
    if (old === undefined) return next === undefined ? [] : [{ op: "create", path, after: next }];
    if (next === undefined) return [{ op: "delete", path, before: old }];
    if (isObject(old) && isObject(next)) return goalChanges(old, next, path);
    return JSON.stringify(old) === JSON.stringify(next) ? [] : [{ op: "replace", path, before: old, after: next }];
  });
}

/** A name may be one that every object has, as `constructor`. */
function memberOf(object: PlainJsonObject, name: string): PlainJson | undefined {
  return Object.hasOwn(object, name) ? object[name] : undefined;
}

function isObject(value: PlainJson): value is PlainJsonObject {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
