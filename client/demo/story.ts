/** The demo's story as data: each step, and what must be true after it. */
import type { DemoDevice } from "./simulated-device.ts";
import type { Chapter } from "./stage.ts";
import { historyIs } from "./steps/desired.ts";
import {
  addDevice,
  breakDevice,
  changeByHand,
  importDevices,
  inSync,
  nothingWritten,
  repairDevice,
  runningMtu,
} from "./steps/devices.ts";
import { driftFound, planEnforce } from "./steps/drift.ts";
import { approve, planSays, retry, revert } from "./steps/plans.ts";
import { consistent, overridden, putService } from "./steps/services.ts";

export const storyDevices: readonly DemoDevice[] = [
  { name: "r1", protocol: "netconf" },
  { name: "r2", protocol: "gnmi" },
  { name: "r3", protocol: "restconf" },
];

/** For `--by-hand`: the targets of the example services. */
export const labDevices: readonly DemoDevice[] = [
  { name: "r1", protocol: "netconf" },
  { name: "r2", protocol: "netconf" },
];

const all = storyDevices.map(({ name }) => name);
const mtu = "/tenure-demo-interfaces:interfaces/interface[name='eth0']/mtu";
const shortMtu = "/interfaces/interface[name='eth0']/mtu";
const vlan = { path: "/vlans/vlan[id='42']", value: '{"id":42,"name":"old-router"}' } as const;
const mtu1400 =
  '<interfaces xmlns="urn:tenure:demo:interfaces"><interface><name>eth0</name><mtu>1400</mtu></interface></interfaces>';

export function opening(devices: readonly DemoDevice[]): Chapter {
  return {
    title: "Add the devices and import their configuration as desired state",
    steps: [
      ...devices.map(({ name }) => addDevice(name)),
      importDevices({ devices: devices.length, revisions: devices.map((_, index) => index + 1) }),
    ],
  };
}

export const story: readonly Chapter[] = [
  opening(storyDevices),
  {
    title: "Plan jumbo frames on all uplinks: one all-or-nothing plan across protocols",
    steps: [
      putService("examples/services/jumbo.yaml", "examples/demo/edge-jumbo.yaml"),
      planSays(...all.map((name) => `${name}: create ${shortMtu}: nothing -> 9000`)),
      nothingWritten(...all),
    ],
  },
  {
    title: "r3 fails: Tenure cancels the confirmed commit on r1 and sends r2 the inverse change",
    steps: [
      breakDevice("r3", "line card is restarting"),
      approve({
        state: "aborted",
        devices: { r1: "rolled-back", r2: "compensated", r3: "not-applied" },
        revision: undefined,
      }),
      runningMtu(undefined, ...all),
    ],
  },
  {
    title: "Retry under the same approval",
    steps: [
      repairDevice("r3"),
      retry({ state: "applied", devices: { r1: "applied", r2: "applied", r3: "applied" }, revision: 4 }),
      runningMtu("9000", ...all),
    ],
  },
  {
    title: "Another service overrides the MTU on r1; its plan is then reverted",
    steps: [
      putService("examples/services/legacy-peer.yaml"),
      planSays(`r1: replace ${shortMtu}: 9000 -> 1500`, `r1: create ${vlan.path}: nothing -> ${vlan.value}`),
      approve({ state: "applied", devices: { r1: "applied" }, revision: 5 }),
      overridden("core-jumbo", { by: "old-router", path: mtu, required: "9000", found: "1500", revision: 5 }),
      revert(),
      planSays(`r1: delete ${vlan.path}: ${vlan.value} -> nothing`, `r1: replace ${shortMtu}: 1500 -> 9000`),
      approve({ state: "applied", devices: { r1: "applied" }, revision: 6 }),
      consistent("core-jumbo"),
      historyIs("r1", mtu, [
        { revision: 4, value: "9000", setBy: "service core-jumbo" },
        { revision: 5, value: "1500", setBy: "service old-router" },
        { revision: 6, value: "9000", setBy: "rollback" },
      ]),
    ],
  },
  {
    title: "Find and correct an out-of-band change",
    steps: [
      changeByHand("r2", "MTU 1400", mtu1400),
      driftFound("r2", { operations: 1 }),
      planEnforce("r2"),
      planSays(`r2: replace ${shortMtu}: 1400 -> 9000`),
      approve({ state: "applied", devices: { r2: "applied" }, revision: undefined }),
      runningMtu("9000", ...all),
      inSync(...all),
    ],
  },
];
