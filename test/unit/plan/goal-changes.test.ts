import * as fc from "fast-check";
import { expect, it } from "vitest";
import { type GoalChange, goalChanges } from "../../../plan/compare/goal-changes.ts";
import type { PlainJson, PlainJsonObject } from "../../../plan/documents/plain-json.ts";

it("names what comes, goes and gets another value, deepest member first, lists as a whole", () => {
  const web = { command: ["webd", "--port", "80"], run_as: "_www", unit: { launchd: { keep_alive: false } } };
  const before = { services: { "a/b~c": web, gone: { x: 1 } } };
  const after = {
    services: {
      "a/b~c": { ...web, command: ["webd", "--port", "443"], unit: { launchd: { keep_alive: true } } },
      constructor: {},
    },
  };
  expect(goalChanges(before, after)).toEqual([
    {
      op: "replace",
      path: "/services/a~1b~0c/command",
      before: ["webd", "--port", "80"],
      after: ["webd", "--port", "443"],
    },
    { op: "replace", path: "/services/a~1b~0c/unit/launchd/keep_alive", before: false, after: true },
    { op: "create", path: "/services/constructor", after: {} },
    { op: "delete", path: "/services/gone", before: { x: 1 } },
  ]);
});

/** A patch by somebody who knows nothing but the changes. */
function patched(before: PlainJsonObject, changes: readonly GoalChange[]): PlainJson {
  const result = structuredClone(before) as Record<string, PlainJson>;
  for (const { path, after } of changes) {
    const names = path
      .slice(1)
      .split("/")
      .map((name) => name.replaceAll("~1", "/").replaceAll("~0", "~"));
    const last = names.pop() ?? "";
    const parent = names.reduce((object, name) => object[name] as Record<string, PlainJson>, result);
    if (after === undefined) Reflect.deleteProperty(parent, last);
    else Object.defineProperty(parent, last, { value: after, enumerable: true, configurable: true, writable: true });
  }
  return result;
}

it("the changes make one goal of the other, and none are left", async () => {
  const name = fc.constantFrom("a", "b", "a/b", "~1", "", "toString", "c");
  const value = fc.oneof(fc.integer({ min: 0, max: 2 }), fc.constant(null), fc.array(fc.boolean(), { maxLength: 2 }));
  const goal = fc.dictionary(
    name,
    fc.oneof(value, fc.dictionary(name, fc.oneof(value, fc.dictionary(name, value, { maxKeys: 3 })), { maxKeys: 3 })),
  ) as fc.Arbitrary<PlainJsonObject>;
  await fc.assert(
    fc.property(goal, goal, (before, after) => {
      expect(patched(before, goalChanges(before, after))).toEqual(after);
      expect(goalChanges(after, after)).toEqual([]);
    }),
  );
});
