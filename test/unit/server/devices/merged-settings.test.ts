import { expect, test } from "vitest";
import { mergedOptions, mergedSelection } from "../../../../server/inventory/devices/contact/merged-settings.ts";

test("case 197: provider options are merged by key and removed by name", () => {
  const recorded = { read: "subscribe", origin: "a" };
  expect(mergedOptions(recorded, { providerOptions: { origin: "b" } })).toEqual({ read: "subscribe", origin: "b" });
  expect(mergedOptions(recorded, { removeProviderOptions: ["read"] })).toEqual({ origin: "a" });
  expect(mergedOptions(recorded, { removeProviderOptions: ["read", "origin"] })).toBeUndefined();
  expect(() => mergedOptions(recorded, { removeProviderOptions: ["raed"] })).toThrow("it has read, origin");
});

test("case 197: modules and features are merged by module", () => {
  const recorded = { implement: ["a@2020-01-01", "b"], features: { a: ["x"] } };
  expect(mergedSelection(recorded, { moduleSelection: { implement: ["a", "c"], features: { b: [] } } })).toEqual({
    implement: ["a", "b", "c"],
    features: { a: ["x"], b: [] },
  });
  expect(mergedSelection(recorded, { removeModules: ["a"] })).toEqual({ implement: ["b"] });
});
