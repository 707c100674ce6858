import { expect, test } from "vitest";
import type { SearchResult } from "../../../contract/api/queries/views.ts";
import { recordScope } from "../../../server/inventory/devices/import/device-scope.ts";
import { search } from "../../../server/intent/queries/search.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { importDevice, putMtuService } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { deviceRecord } from "../../support/graph-bodies.ts";
import { importConfig } from "../../support/query-lab.ts";

const ip = `module ip { yang-version 1.1; namespace "urn:ip"; prefix i;
  list address { key ip; leaf ip { type string; } leaf prefix-length { type uint8; } leaf note { type string; } }
  list route { key "to mask"; ordered-by user; leaf to { type string; } leaf mask { type string; } }
  container rule { leaf address { type string; } leaf mask { type string; }
    leaf dest-address { type string; } leaf dest-mask { type string; } leaf log { type empty; } }
  anydata extra;
}`;

async function find(api: TestApi, text: string, more: Record<string, string> = {}): Promise<SearchResult> {
  return (await api.get<SearchResult>(`/v1/search?${String(new URLSearchParams({ text, ...more }))}`)).body;
}

test("case 374: an address is found in keys, values and prefixes, closest first, also after changes", async () => {
  const api = await openTestApi();
  const put = (name: string, content: object) => importConfig(api.store, name, content, { modules: { ip } });
  // Enough nodes for a baseline.
  const many = Array.from({ length: 100 }, (_, at) => ({ ip: `2001:db8::${at}`, "prefix-length": 128 }));
  const route = { "ip:route": [{ to: "10.0.0.0", mask: "255.0.0.0" }] };
  const subnet = { ip: "10.0.0.10", "prefix-length": 24 };
  await put("r1", { ...route, "ip:address": [...many, { ...subnet, note: "10.0.0.1" }, { ip: "10.0.0.1" }] });
  await put("r1", { ...route, "ip:address": [...many, { ...subnet, note: "gone" }] });
  await put("r2", {
    "ip:address": [{ ip: "10.0.0.1", "prefix-length": 24 }, { ip: "it's 10.0.0.1" }],
    "ip:extra": { encoding: "json", content: "{}" },
  });
  const { rows, notes } = await find(api, "10.0.0.1");
  expect(rows.map(({ device, text, match }) => `${device} ${text} ${match}`)).toEqual([
    "r2 it's 10.0.0.1 exact",
    "r2 10.0.0.1 exact",
    "r1 10.0.0.10/24 covers",
    "r1 10.0.0.0 255.0.0.0 covers",
  ]);
  expect(notes).toMatchObject([{ device: "r2", reason: "not-evaluated" }]);
  expect(await find(api, "10.0.0.1", { limit: "1" })).toMatchObject({ total: 4, rows: [rows[0]] });
  expect(await find(api, "2001:DB8::/32", { devices: "r1" })).toMatchObject({ devices: 1, total: 100 });

  const rule = {
    address: "192.0.2.1",
    mask: "255.255.255.0",
    "dest-address": "172.16.0.0",
    "dest-mask": "0.0.255.255",
  };
  await put("r3", { "ip:address": many, "ip:rule": { ...rule, log: [null] } });
  const texts = async (text: string) => (await find(api, text)).rows.map((row) => row.text);
  expect(await texts("192.0.2.9")).toEqual(["192.0.2.1/255.255.255.0"]);
  expect(await texts("172.16.9.9")).toEqual(["172.16.0.0/0.0.255.255"]);
  expect(await texts("192.0.9.9")).toEqual([]);
  expect(await texts("log")).toEqual(["log"]);
});

test("secrets give no sign; services, unsearched devices and the time limit are reported", async () => {
  const api = await openTestApi();
  const { store } = api;
  await importDevice(store, { id: "d1", name: "r1" });
  await putMtuService(store, "d1");
  await importConfig(store, "r2", {
    "net:system": { password: "hunter", contact: "$6$hunter", "snmp-user": [{ password: "hunter", access: "hunter" }] },
  });
  await store.putDevice({ device: deviceRecord("new", { name: "r3" }), actor: "tester", key: "new" });
  expect(await find(api, "hunter")).toEqual(await find(api, "absent"));
  expect(await find(api, "9000")).toMatchObject({
    rows: [{ device: "r1", owners: ["mtu"] }],
    parameters: [{ service: "mtu", parameter: "mtu" }],
    notes: [
      { device: "r2", reason: "not-evaluated" },
      { device: "r3", reason: "not-imported" },
    ],
  });
  expect(await find(api, "9000", { devices: "r2" })).toMatchObject({ total: 0, totalParameters: 0 });
  const report = { unmanaged: [], warnings: [], excludedModules: ["other"] };
  await recordScope(store, "d1", await store.documents.put(JSON.stringify({ report })));
  const { out, err } = await api.cli("search", "9000");
  expect(out).toContain("Found 1 node and 1 service parameter; searched 2 of 3 devices");
  expect(out).toMatch(/, 2 only in part\..*\S\n$/su);
  expect(err).toContain("r1: modules outside the managed model family are not searched: other");
  expect(err).toContain("Warning: r3:");
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  await expect(search(context, { text: "x", limit: 1 }, 0)).rejects.toThrow("took more than 0 s");
});

test("a document is found by the first 12 digits of its digest", async () => {
  const api = await openTestApi();
  const [digest = ""] = await api.store.documents.putAll(["[1]", "[2]"]);
  expect(await api.get(`/v1/documents/${digest.slice(0, 12)}`)).toMatchObject({ status: 200, body: "[1]" });
  for (const wrong of [digest.slice(0, 11), digest.slice(1, 13)])
    expect((await api.get(`/v1/documents/${wrong}`)).status).toBe(404);
});
