/** Syncs whose services are outdated for a reason that has no value, and syncs that follow a held one. */
import { afterAll, beforeAll, expect, test, vi } from "vitest";
import type { SyncReport } from "../../contract/api/sources/views.ts";
import { ruled } from "../support/directory-lab.ts";
import { type Netbox, startNetbox } from "../support/netbox/one-device.ts";
import { type Site, mtuOn, mtuPath, startSite } from "../support/pipeline-site.ts";

let netbox: Netbox;
let site: Site;

beforeAll(async () => {
  netbox = await startNetbox("r1", { mtu: 9000 });
  vi.stubEnv("TENURE_TEST_NETBOX", netbox.readToken);
  const sources = [{ name: "netbox", url: netbox.url, token: "env:TENURE_TEST_NETBOX" }];
  site = await startSite({ engine: "in-process", config: { sources } });
});

afterAll(async () => {
  vi.unstubAllEnvs();
  await site.stop();
  await netbox.close();
});

const definition = (fallback: number): string =>
  JSON.stringify({
    kind: "definition",
    name: "mtu",
    version: "1",
    rules: [{ path: mtuPath(), value: `\${has(vars.mtu) ? vars.mtu : ${fallback}}` }],
  });

async function sync(context: object): Promise<SyncReport> {
  await netbox.setContext(context);
  const report = await site.run<SyncReport>(await site.api.post("/sources/netbox/sync", {}));
  if (report.plan !== undefined) await site.apply(await site.plan(report.plan.plan));
  return report;
}

test("a sync plans a service whose definition is newer too, or whose variable was deleted in NetBox", async () => {
  const [device] = await site.imported(["r1"]);
  await sync({ mtu: 9000, other: 1 });
  await site.apply(
    await site.put(`${definition(1400)}\n---\n{ kind: service, name: port, definition: mtu, targets: [r1] }`),
  );
  await site.submit(definition(1300), { mode: "record" });

  expect((await sync({ mtu: 8000, other: 1 })).services).toEqual(["port"]);
  expect(mtuOn(device)).toBe("8000");
  expect((await sync({ other: 1 })).services).toEqual(["port"]);
  expect(mtuOn(device)).toBe("1300");
});

test("a later sync does not send the change of a held sync that was cancelled", async () => {
  const rules = [
    { path: "/system/contact", value: "${vars.contact}" },
    { path: "/vlans/vlan[id=10]/name", value: "${vars.room}" },
  ];
  async function planned(context: object) {
    await netbox.setContext(context);
    const report = await site.run<SyncReport>(await site.api.post("/sources/netbox/sync", {}));
    return site.plan(report.plan!.plan);
  }
  await sync({ contact: "noc", room: "a" });
  const documents = ruled("site", ["r1"], rules).map((each) => JSON.stringify(each));
  await site.apply(await site.put(documents.join("\n---\n")));
  const held = await planned({ contact: "lab", room: "a" });
  await site.api.post(`/plans/${held.plan}/approve`, { digest: held.digest, hold: "hold" });
  expect(await planned({ contact: "lab", room: "b" })).toMatchObject({ plan: held.plan, state: "held" });

  await site.api.post(`/plans/${held.plan}/cancel`, {});
  await site.waitForPlan(held.plan);
  const { plan, digest } = await planned({ contact: "lab", room: "b" });
  expect(await site.refusal(site.api.post(`/plans/${plan}/approve`, { digest }))).toMatchObject({
    code: "held-change",
  });
});
