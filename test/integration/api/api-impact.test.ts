/** `tenure impact` against the API and a real store. */
import { expect, test } from "vitest";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { recordScope } from "../../../server/inventory/devices/import/device-scope.ts";
import { importDevice, putMtuService } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { deviceRecord } from "../../support/graph-bodies.ts";

test("answers at any revision, refuses what it cannot know, and warns of unmanaged nodes", async () => {
  const api = await openTestApi();
  await importDevice(api.store, { id: "d1", name: "r1" });
  await putMtuService(api.store, "d1");
  await api.store.putDevice({ device: deviceRecord("d2", { name: "new" }), actor: "tester", key: "new" });

  expect((await api.cli("impact", "r1", "/ports/port[name=a/1]")).out).toBe(
    "Without r1 ports port a/1 (revision 2):\n  breaks service mtu\n\n- service mtu owns r1 ports port a/1 mtu\n",
  );
  const earlier = await api.cli("impact", "r1", "/ports", "--revision", "1", "--json");
  expect(JSON.parse(earlier.out)).toMatchObject({ revision: 1, breaks: [], steps: [], complete: true });
  expect(JSON.parse((await api.cli("impact", "r1", "/", "--json")).out)).toMatchObject({ breaks: ["mtu"] });
  expect((await api.cli("impact", "--service", "mtu")).out).toContain(
    "Its removal deletes:\n  r1 ports port a/1 mtu\n",
  );

  for (const [code, ...args] of [
    ["not-set", "r1", "/ports/port[name=zz]"],
    ["bad-request", "r1", "/prots"],
    ["NotImported", "new", "/ports"],
    ["unknown-device", "r9", "/ports"],
    ["unknown-service", "--service", "mtu", "--revision", "1"],
    ["usage", "r1"],
    ["usage", "r1", "/ports", "--service", "mtu"],
  ]) {
    const refused = await api.cli("impact", ...args, "--json");
    expect([refused.code === 0, JSON.parse(refused.err).code]).toEqual([false, code]);
  }

  const unmanaged = [{ path: "/lab:extra", reason: "unknown-node", message: "not in the modules" }];
  const report = { unmanaged, warnings: [], excludedModules: [] };
  await recordScope(api.store, "d1", await api.store.documents.put(canonicalJson({ report })));
  expect((await api.cli("impact", "r1", "/system")).out).toMatch(
    /analysis is incomplete[^]*Warning: r1: unmanaged configuration may hide/u,
  );
});
