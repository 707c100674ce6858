import { expect, test } from "vitest";
import { type Specs, changeOf, configured } from "../../support/resources/effects.ts";
import { emptyLab } from "../../support/resources/imported.ts";

const { schema } = (await emptyLab("junos")).tree();
const DEFAULT_ROUTE: Specs = [["StaticRoute", { prefix: "0.0.0.0/0", nextHops: [{ address: "192.0.2.1" }] }]];

test.for([
  ["a learned route leads back", {}, true],
  ["the device has a rollback timer", { lacksTimer: false }, false],
  ["the worker is on a connected subnet", { localAddress: "192.0.2.9" }, false],
  ["a static route leads back", { routes: DEFAULT_ROUTE }, false],
])("removing a BGP peer touches management access if %s: %j %s", async ([, { routes = [], ...session }, isGuarded]) => {
  const without: Specs = [
    ["Interface", { name: "ge-0/0/1", ipv4: ["192.0.2.2/24"] }],
    ["BGP", { asn: 65001, routerId: "10.0.0.1" }],
    ["BGPPeer", { address: "192.0.2.3", peerAs: 65003 }],
    ...routes,
  ];
  const before = await configured(schema, [...without, ["BGPPeer", { address: "192.0.2.1", peerAs: 65002 }]]);
  const access = { address: "192.0.2.2", localAddress: "203.0.113.9", user: "tenure", lacksTimer: true, ...session };
  const { operations, management } = changeOf(before, await configured(schema, without), access);
  expect(operations).not.toEqual([]);
  expect(management).toEqual(isGuarded ? operations : []);
});
