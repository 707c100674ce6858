/** A device deletes nodes whose condition a change makes false (RFC 7950, 8.2): the plan says so, is applied, and nothing comes back. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { HealthView } from "../../contract/api/system/views.ts";
import type { StartedSubmission } from "../../contract/api/common.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";

const ACCESS_PORT = `<interfaces xmlns="urn:tenure:demo:interfaces"><interface><name>eth0</name><type>ethernet</type>
  <access-vlan xmlns="urn:tenure:demo:vlans">42</access-vlan></interface></interfaces>
  <vlans xmlns="urn:tenure:demo:vlans"><vlan><id>42</id></vlan></vlans>`;
const PORT = "/tenure-demo-interfaces:interfaces/interface[name='eth0']";
const VLAN = `${PORT}/tenure-demo-vlans:access-vlan`;

/** Only Ethernet ports take part in VLANs. */
const LOOPBACK = `kind: definition
name: port-type
version: "1"
rules:
  - path: ${PORT}/type
    value: tenure-demo-interfaces:loopback
---
kind: service
name: port-type
definition: port-type
targets: [w1]
`;

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

test("a port that is no Ethernet port any more loses its VLAN, and the device is in sync afterwards", async () => {
  const [device] = await site.imported(["w1"], { initialConfigXml: ACCESS_PORT });
  const { revision: imported } = await site.api.get<HealthView>("/health");
  const plan = await site.put(LOOPBACK);
  expect((await site.section(plan, "w1")).operations).toMatchObject([
    { op: "replace", path: `${PORT}/type`, implied: [{ path: VLAN, before: 42 }], impact: "delete" },
  ]);
  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect(device.configXml("running")).not.toContain("access-vlan");

  // Desired state keeps the VLAN of the port, which the device cannot take: that is said and not tried.
  expect(await site.goal("w1")).toContain("access-vlan");
  expect(await site.drift(["w1"])).toMatchObject([{ kind: "in-sync" }]);
  const nothing = await site.createPlan({ devices: ["w1"], direction: "enforce" });
  expect(nothing).toMatchObject({ state: "applied", operations: 0 });
  expect((await site.section(nothing, "w1")).findings).toMatchObject([{ kind: "when-false", path: VLAN }]);
  const same = await site.createPlan({ devices: ["w1"], direction: "accept" });
  expect(same).toMatchObject({ state: "applied" });
  expect(await site.goal("w1")).toContain("access-vlan");

  // Once it is an Ethernet port again, the VLAN comes back with it.
  const started = await site.api.post<StartedSubmission>("/rollbacks", { mode: "plan", to: imported, devices: ["w1"] });
  const back = await site.planOf(started);
  expect((await site.section(back, "w1")).operations.map(({ op, path }) => `${op} ${path}`).sort()).toEqual([
    `create ${VLAN}`,
    `replace ${PORT}/type`,
  ]);
  expect(await site.apply(back)).toMatchObject({ state: "applied" });
  expect(device.configXml("running")).toContain("access-vlan");
  expect(await site.drift(["w1"])).toMatchObject([{ kind: "in-sync" }]);
});
