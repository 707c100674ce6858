/** What a device keeps holds what it refers to: no plan asks for that again and again. */
import { describe, expect, it } from "vitest";
import { emptyMemory } from "../../../plan/device/device-memory.ts";
import { compareGoal } from "../../../plan/device/compare-device.ts";
import { type DeviceQuirks, noQuirks } from "../../../plan/device/device-quirks.ts";
import type { DataTree } from "../../../model/tree.ts";
import { referenceNet } from "../../support/reference-network.ts";
import { net } from "./plan-model.ts";

const VRF = "/plan-net:net/plan-net:vrf";

/** Operations, and what is left alone with its reason, of a plan towards `goal`. */
function planned(goal: DataTree, observed: DataTree, quirks: Partial<DeviceQuirks>): readonly string[] {
  const device = { quirks: { ...noQuirks, ...quirks }, memory: emptyMemory };
  const { operations, findings } = compareGoal(goal, observed, { defaultsMode: "explicit", device });
  const short = (path: string): string => path.replace(/^\/[^/]*\//u, "");
  return [
    ...operations.map(
      ({ op, path }) => `${op} ${path.map((each) => ("keys" in each ? each.keys[0]?.value : each.name)).join(" ")}`,
    ),
    ...findings.flatMap((each) =>
      each.kind === "left-alone"
        ? [`${each.reason} ${short(each.path)}${each.by === undefined ? "" : ` for ${short(each.by)}`}`]
        : [],
    ),
  ];
}

describe("a node that the device keeps", () => {
  const quirks = { undeletable: [`${VRF}[name='default']`] };

  it("keeps what it refers to, and what that refers to; the rest goes", () => {
    const observed = {
      vrf: [{ name: "default", backup: "b" }, { name: "a" }, { name: "b", backup: "c" }, { name: "c" }],
    };
    expect(planned(net({}), net(observed), quirks)).toEqual([
      "delete net a",
      "needed vrf[name='b'] for vrf[name='default']",
      "needed vrf[name='c'] for vrf[name='b']",
      "undeletable vrf[name='default']",
    ]);
  });

  it("holds nothing that refers to it", () => {
    const observed = { vrf: [{ name: "default" }], interface: [{ name: "e0", vrf: "default" }] };
    expect(planned(net({}), net(observed), quirks)).toEqual(["delete net e0", "undeletable vrf[name='default']"]);
  });

  it("holds nothing that only has the name of what it refers to", () => {
    const e0 = { name: "e0", unit: [{ id: 0 }] };
    const peer = [{ name: "p", interface: "e0", unit: 0 }];
    const observed = referenceNet({ interface: [e0, { name: "e5", unit: [{ id: 0 }] }], peer });
    const keepsPeers = { undeletable: ["/ref-net:net/ref-net:peer"] };
    expect(planned(referenceNet({ interface: [e0] }), observed, keepsPeers)).toEqual([
      "delete net e5",
      "undeletable peer[name='p']",
    ]);
  });

  it("holds by references of its profile too", () => {
    const soft = {
      undeletable: ["/plan-net:net/plan-net:interface"],
      softReferences: [{ from: "/plan-net:net/plan-net:interface/plan-net:soft-vrf", to: `${VRF}/plan-net:name` }],
    };
    const observed = { vrf: [{ name: "a" }, { name: "b" }], interface: [{ name: "e0", "soft-vrf": "b" }] };
    expect(planned(net({}), net(observed), soft)).toEqual([
      "delete net a",
      "undeletable interface[name='e0']",
      "needed vrf[name='b'] for interface[name='e0']",
    ]);
  });
});
