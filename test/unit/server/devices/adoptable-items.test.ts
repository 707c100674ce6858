/** What a device made by itself joins desired state only where that stays a configuration. */
import { expect, it } from "vitest";
import { adoptableItems } from "../../../../server/inventory/devices/import/adoptable-items.ts";
import { itemsOf, treeFromItems } from "../../../../codec/items.ts";
import { isAtOrBelow } from "../../../../model/path.ts";
import { valueOf } from "../../../support/results.ts";
import { net, schema } from "../../plan/plan-model.ts";

const NET = "/plan-net:net";

/** What is adopted where the device shows this beyond what is desired, at and below these paths. */
function adopted(desired: object, shown: object, ...made: readonly string[]): readonly string[] {
  const had = itemsOf(net(desired));
  const items = itemsOf(net(shown)).filter(({ path }) => made.some((above) => isAtOrBelow(path, `${NET}/${above}`)));
  const taken = adoptableItems(schema, new Set(had.map(({ path }) => path)), items);
  const whole = new Map([...had, ...taken].map((item) => [item.path, item]));
  expect(treeFromItems(schema, [...whole.values()]).kind).toBe("ok");
  valueOf(treeFromItems(schema, [...whole.values()]));
  return taken.map(({ path }) => path.slice(NET.length + 1));
}

it("a leaf, and an entry with what stands in it", () => {
  const made = { interface: [{ name: "e0", mtu: 1500 }], vrf: [{ name: "v" }], hostname: "r1" };
  expect(adopted({ interface: [{ name: "e0" }] }, made, "interface[name='e0']/mtu", "vrf[name='v']")).toEqual([
    "vrf[name='v']",
    "interface[name='e0']/mtu",
  ]);
});

it("nothing of an entry that is not desired", () => {
  const shown = { interface: [{ name: "e0", mtu: 1500 }] };
  expect(adopted({ hostname: "r1" }, shown, "interface[name='e0']/mtu")).toEqual([]);
});

it("no entry that joins an order, but a whole order that is new", () => {
  const rules = (...names: readonly string[]) => ({ rule: names.map((name) => ({ name })) });
  expect(adopted(rules("a"), rules("a", "deny"), "rule[name='deny']")).toEqual([]);
  expect(adopted({}, rules("deny"), "rule[name='deny']")).toEqual([]);
  expect(adopted({}, rules("deny"), "rule", "rule[name='deny']")).toEqual(["rule", "rule[name='deny']"]);
});
