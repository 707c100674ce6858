/** A device that somebody changed, and one that desired state left behind. */
import { expect, test } from "vitest";
import { tellRecorded } from "../../../plan/recorded.ts";
import { operationsFor } from "./plan-model.ts";

/** What each operation towards `now` is because of, on a device that was once as `then` wants. */
function causes(now: object, then: object, device: object): readonly string[] {
  const operations = operationsFor(now, device).map((each) => ({ ...each, causes: [{ kind: "drift" }] as const }));
  const told = tellRecorded(operations, { since: 3, operations: operationsFor(then, device) });
  return told.map(
    ({ op, path, causes: [cause] }) => `${op} ${path.map(({ name }) => name).join("/")}: ${cause?.kind ?? ""}`,
  );
}
const port = (content: object) => ({ interface: [{ name: "e0", ...content }] });

test("as it was wanted then: desired state changed, whether something came, went or has another value", () => {
  expect(
    causes(
      { ...port({ mtu: 9000 }), vrf: [{ name: "a" }] },
      port({ mtu: 1400, description: "x" }),
      port({ mtu: 1400, description: "x" }),
    ),
  ).toEqual([
    "delete net/interface/description: recorded",
    "replace net/interface/mtu: recorded",
    "create net/vrf: recorded",
  ]);
});

test("as it was never wanted: drift, also where desired state changed as well", () => {
  expect(causes(port({ mtu: 9000 }), port({ mtu: 1500 }), port({ mtu: 1400 }))).toEqual([
    "replace net/interface/mtu: drift",
  ]);
  // Changed there and back, and by hand since.
  expect(causes({ hostname: "a" }, { hostname: "a" }, { hostname: "b" })).toEqual(["replace net/hostname: drift"]);
  // An entry that somebody deleted, of which one leaf was recorded.
  expect(causes(port({ mtu: 9000, description: "x" }), port({ description: "x" }), {})).toEqual([
    "create net/interface: drift",
  ]);
});

test("the order of a list is one value", () => {
  const rules = (...names: readonly string[]) => ({ rule: names.map((name) => ({ name })) });
  expect(causes(rules("b", "a"), rules("a", "b"), rules("a", "b"))).toEqual(["move net/rule: recorded"]);
  expect(causes(rules("c", "b", "a"), rules("a", "b", "c"), rules("b", "a", "c"))).toEqual(["move net/rule: drift"]);
});
