/** The main job through the server and Temporal, once for each protocol, with default options. */
import { afterAll, beforeAll, expect, test } from "vitest";
import type { VersionList } from "../../contract/api/running/views.ts";
import { expectFailedChangeUndone, serviceFile } from "../support/main-job-steps.ts";
import { type Site, exampleModules, interfaceXml, mtuOn, mtuPath, startSite } from "../support/pipeline-site.ts";

const RULES = [
  { path: mtuPath("eth0"), value: 9000 },
  { path: mtuPath("eth1"), value: 9000 },
];

let site: Site;
beforeAll(async () => {
  site = await startSite({ engine: "temporal" });
});
afterAll(() => site.stop());

test.concurrent.each([
  ["netconf", "rolled-back"],
  ["gnmi", "compensated"],
  ["restconf", "compensated"],
] as const)("%s: add, import, apply, undo a failed change, correct drift, remove", async (name, outcome) => {
  const device = await site.start(name, { gnmi: {}, restconf: {} });
  const running = (): string => device.configXml("running");
  const tls = { ca: device.tls.ca };
  const settings = {
    netconf: { address: `127.0.0.1:${device.port}` },
    gnmi: { address: `127.0.0.1:${device.ports.gnmi}`, hostKey: undefined, tls, modules: exampleModules() },
    restconf: { address: `127.0.0.1:${device.ports.restconf}`, hostKey: undefined, tls },
  };
  expect(await site.add({ name, provider: name, ...settings[name] })).toMatchObject({ kind: "completed" });
  expect(await site.importOf(name)).toMatchObject([{ kind: "imported" }]);
  const before = running();

  const planned = await site.put(serviceFile(name, [name], { name, rules: RULES }));
  expect(planned).toMatchObject({ state: "waiting", operations: 2 });
  expect(running()).toBe(before);
  expect(await site.apply(planned)).toMatchObject({ state: "applied" });
  expect([mtuOn(device, "eth0"), mtuOn(device, "eth1")]).toEqual(["9000", "9000"]);
  const applied = running();

  await expectFailedChangeUndone(site, { device: name, service: name, leaf: mtuPath(), outcome, running });

  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  expect(await site.drift([name])).toMatchObject([{ kind: "drift", operations: 1 }]);
  const enforce = await site.createPlan({ devices: [name], direction: "enforce" });
  expect(await site.apply(enforce)).toMatchObject({ state: "applied" });
  expect(running()).toBe(applied);

  expect(await site.apply(await site.removeService(name))).toMatchObject({ state: "applied" });
  expect(running()).toBe(before);
  expect(await site.drift([name])).toMatchObject([{ kind: "in-sync" }]);

  const { rows } = await site.api.get<VersionList>(`/devices/${name}/running/versions`);
  const versions = rows.map(({ source, author }) => `${source} ${"undo" in author ? "undo" : author.kind}`);
  expect(versions.reverse().join(", ")).toBe(
    "import unknown, apply plan, apply plan, apply undo, drift-check unknown, apply plan, apply plan",
  );
  expect(await site.api.get(`/devices/${name}/running/diff`, { from: 1 })).toMatchObject({ patch: "" });
});
