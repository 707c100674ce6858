/** Which changes two plans have in common. */
import { expect, test } from "vitest";
import type { Item } from "../../../model/item.ts";
import { type Value, plainValue } from "../../../model/value.ts";
import { commonChanges, itemChanges } from "../../../plan/approval/node-changes.ts";

const VLAN = "/m:vlans/vlan[id='30']";
const CREATE = { path: VLAN, effect: "create" };
const leaf = (name: string, value: Value) =>
  itemChanges([{ kind: "leaf", path: `${VLAN}/${name}`, value } as Item], []);
const entry = (name: string, text: string) => [CREATE, ...leaf(name, plainValue("string", text))];
const secret = (keyId: string, hmac: string) => leaf("key", { kind: "sealed", type: "string", keyId, hmac });

test("a secret differs only by another fingerprint under the same key", () => {
  expect(commonChanges(secret("k1", "aa"), secret("k1", "bb"))).toEqual([]);
  expect(commonChanges(secret("k1", "aa"), secret("k1", "aa"))).toHaveLength(1);
  expect(commonChanges(secret("k1", "aa"), secret("k2", "bb"))).toHaveLength(1);
});

test("a new entry is common unless it is only the parent of different leaves", () => {
  expect(commonChanges(entry("name", "a"), entry("description", "a"))).toEqual([]);
  expect(commonChanges(entry("name", "a"), entry("name", "b"))).toEqual([CREATE]);
  expect(commonChanges(entry("name", "a"), [CREATE])).toEqual([CREATE]);
  expect(commonChanges([CREATE], entry("name", "a"))).toEqual([CREATE]);
});
