import { expect, test } from "vitest";
import { JudgedCache } from "../../../server/intent/compliance/judged-cache.ts";

test("a result from before a device's first dialect was recorded is not reused", async () => {
  const store = { definitions: () => [], condition: () => undefined };
  const stampOf = async (record) => (await new JudgedCache({ store }).stamps([record], 7, new Map())).get("d1");
  const device = { id: "d1", provider: "cli" };
  expect(await stampOf({ ...device })).toBe(await stampOf(device));
  expect(await stampOf({ ...device, firstModuleSet: "earlier" })).not.toBe(await stampOf(device));
});
