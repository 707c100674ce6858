import { expect, test } from "vitest";
import { gainsOfDevice, withGains } from "../../../../server/delivery/procedures/run/gains.ts";

const ROUND = { steps: [{ kind: "wait" }, { kind: "check", except: ["lldp"] }] };
const route = (key) => ({ table: "routes", key });

test("a device has the gains of its own round, each once", () => {
  const { gained, steps } = withGains(ROUND, 1, [
    { round: 0, device: "a", rows: [route("isis")] },
    { round: 1, device: "a", rows: [route("ospf")] },
    { round: 1, device: "b", rows: [route("rip")] },
    { round: 1, device: "a", rows: [route("ospf"), route("bgp")] },
  ]);
  expect(gainsOfDevice(gained, "a")).toEqual([route("ospf"), route("bgp")]);
  expect(steps).toEqual(ROUND.steps);
});

test("the keys that format version 15 stored stay exceptions of each check", () => {
  const { steps } = withGains(ROUND, 0, [
    { round: 0, keys: ["192.0.2.8 on Vlan10"] },
    { round: 1, keys: ["ospf"] },
  ]);
  expect(steps).toEqual([{ kind: "wait" }, { kind: "check", except: ["lldp", "192.0.2.8 on Vlan10"] }]);
});
