import { parse } from "csv-parse/sync";
import { expect, onTestFinished, test, vi } from "vitest";
import { fleetQuery } from "../../../contract/api/queries/requests.ts";
import type { Item } from "../../../model/item.ts";
import { recordScope } from "../../../server/inventory/devices/import/device-scope.ts";
import { removeDevice } from "../../../server/operations/devices/update-device.ts";
import { queryPages } from "../../../server/intent/queries/query-pages.ts";
import { type ServerContext, serverContext } from "../../../server/inventory/server-context.ts";
import { QUERY_LIMITS } from "../../../analysis/query/limits.ts";
import { Where } from "../../../analysis/query/where.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { MTU_PATH, importDevice, putMtuService } from "../../support/api-lab.ts";
import { type TestApi, openTestApi } from "../../support/api-server.ts";
import { body, commit, deviceRecord } from "../../support/graph-bodies.ts";
import { ask, importConfig, ports } from "../../support/query-lab.ts";

const MTU = "/ports/port/mtu";
const manyPorts = (count: number): object => ports(...Array.from({ length: count }, (_, at) => ({ name: `e${at}` })));
const contextOf = ({ store }: TestApi): ServerContext =>
  serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });

test("rows are in natural order, with defaults, owners and the last change", async () => {
  const api = await openTestApi();
  await importDevice(api.store, { id: "d1", name: "r10" });
  await putMtuService(api.store, "d1");
  await importConfig(api.store, "r9", ports({ name: "e10", mtu: 1400 }, { name: "e2", mtu: 9000 }, { name: "e3" }));
  await importConfig(api.store, "r9", ports({ name: "e10", mtu: 1400 }, { name: "e2" }, { name: "e3" }));
  const summary = async (path: string) =>
    (await ask(api, { path })).body.rows.map((row) => [row.device, row.default, row.owners, row.changed?.revision]);
  const { rows } = (await ask(api, { path: MTU })).body;
  expect(rows.map(({ text }) => text)).toEqual(["1500", "1500", "1400", "9000", "1500"]);
  expect(rows[3]).toMatchObject({ path: MTU_PATH, value: 9000, changed: { revision: 2, actor: "alice" } });
  expect(await summary(MTU)).toEqual([
    ["r9", true, [], 4],
    ["r9", true, [], undefined],
    ["r9", false, [], 3],
    ["r10", false, ["mtu"], 2],
    ["r10", false, [], 1],
  ]);
  expect((await summary("/ports/port")).map((row) => row.slice(2))).toEqual([
    [[], 4],
    [[], 3],
    [[], 3],
    [["mtu"], 2],
    [[], 1],
  ]);
  expect((await ask(api, { path: "/ports/port[name=e10]" })).body.rows[0]?.defaults).toEqual([
    "kind",
    "duplex",
    "vlan",
  ]);
  expect((await ask(api, { path: "/ports/port/speed" })).body.rows[0]?.value).toBe("18446744073709551615");
  expect((await ask(api, { path: MTU, revision: 1 })).body.rows[0]).toMatchObject({ value: 1500, owners: [] });
  expect((await api.cli("query", "*", MTU, "--group-by", "value")).out).toBe(
    "VALUE  COUNT             DEVICES\n1500   3 (2 by default)  r9, r10\n1400   1                 r9\n9000   1                 r10\n",
  );
});

test("devices that cannot answer, or have drifted, are named", async () => {
  const api = await openTestApi();
  const { store } = api;
  await importConfig(store, "drifted", ports({ name: "e1" }));
  const revision = await importConfig(store, "drifted", ports({ name: "e1", kind: "fibre" }));
  await importConfig(store, "partial", ports({ name: "e1" }, { name: "e2" }));
  await importDevice(store, { id: "d1", name: "other" });
  await store.putDevice({ device: deviceRecord("d2", { name: "new" }), actor: "t", key: "new" });
  const subject = { kind: "device", id: "id-drifted" } as const;
  await store.recordCondition({ subject, type: "InSync", status: "false", reason: "Drift", message: "", revision });
  const unmanaged = [{ path: "/net:ports/port[name='e2']/vlan", reason: "invalid-value", message: "out of range" }];
  await recordScope(store, "id-partial", await store.documents.put(JSON.stringify({ report: { unmanaged } })));

  const { body: page } = await ask(api, { path: "/ports/port/vlan" });
  expect(page.notes.map(({ device, reason }) => `${device} ${reason}`)).toEqual([
    "drifted drifted",
    "new not-imported",
    "other not-in-model",
    "partial unmanaged",
  ]);
  // The unreadable value of e2 is not the default.
  expect(page).toMatchObject({ devices: 4, answered: 2, total: 2 });
  expect((await ask(api, { selector: "partial", path: "/ports/port[name=e1]" })).body.notes).toEqual([]);
  expect((await ask(api, { path: MTU, revision: 1 })).body.notes[0]?.message).toContain("at revision 1 is not known");
  expect(page.notes[0]?.message).not.toContain("not known");
  const partly = (await ask(api, { selector: "*r*", path: "/ports/port", where: "value.duplex == 'full'" })).body;
  expect(partly.rows).toHaveLength(2);
  expect(partly.notes[0]?.message).toMatch(/failed on 1 node .*e1.*No such key: duplex; test for it with has/u);
  expect(await api.cli("query", "new", MTU)).toMatchObject({ code: 1, out: "No device could answer.\n" });
});

test("a query fails if it could not search a selected device that may have the path", async () => {
  const api = await openTestApi();
  await importConfig(api.store, "r1", ports({ name: "e1" }));
  await importDevice(api.store, { id: "d1", name: "other" });
  const query = (...more: string[]) => api.cli("query", "*", MTU, "--where", "value == 9000", ...more);
  expect(await query()).toMatchObject({ code: 0, out: "No matches.\n" });
  await api.store.putDevice({ device: deviceRecord("d2", { name: "new" }), actor: "t", key: "new" });
  expect(await query()).toMatchObject({ code: 1, out: expect.stringMatching(/^Unknown: no match/u) });
  expect(await query("--revision", "1")).toMatchObject({ code: 0, out: "No matches.\n" });
});

test("an old revision has the devices that it had then", async () => {
  const api = await openTestApi();
  const { store } = api;
  for (const name of ["a", "b", "c"]) await importConfig(store, name, ports({ name: "e1" }));
  await removeDevice(store, "a", "tester");
  const devicesAt = async (revision?: number, selector = "*") =>
    (await ask(api, { path: MTU, revision, selector })).body.rows.map(({ device }) => device).join();
  expect([await devicesAt(), await devicesAt(3)]).toEqual(["b,c", "a,b,c"]);
  await store.commitRevision(commit(body({ removedDevices: ["id-b"] }), "decommission"));
  await importConfig(store, "a", ports({ name: "e1", mtu: 9000 }), { record: { id: "id-a2" } });
  expect([await devicesAt(3), await devicesAt(4), await devicesAt(5), await devicesAt(2, "b")]).toEqual([
    "a,b,c",
    "c",
    "a,c",
    "b",
  ]);
  expect((await ask(api, { path: MTU, revision: 2 })).body).toMatchObject({
    rows: [{ device: "a", value: 1500 }, { device: "b" }],
    removed: ["a", "b"],
    notes: [{ device: "c", reason: "not-imported" }],
  });
  await store.prune({ before: new Date(Date.now() + 1), actor: "t", key: "prune" });
  expect((await ask(api, { path: MTU, revision: 2 })).body.code).toBe("pruned");
  expect(await devicesAt()).toBe("a,c");
});

test("a wrong query is an error, never an empty result", async () => {
  const api = await openTestApi();
  await importConfig(api.store, "r1", ports({ name: "e1" }));
  const PORT = "/ports/port";
  for (const [query, message] of [
    [{ path: "/ports/port/mut" }, /no selected device has the path .*expected one of name/u],
    [{ path: "/ports/port[" }, /cannot read the path/u],
    [{ path: "/" }, /below the root/u],
    [{ path: "/system/uptime" }, /operational state/u],
    [{ path: "/ports/port[name='*']" }, /omit a key/u],
    [{ path: MTU, where: "value = 1" }, /== to compare/u],
    [{ path: MTU, where: "mtu > 1" }, /unknown variable mtu/u],
    [{ path: "/ports/port/speed", where: "value + 1" }, /not a boolean/u],
    [{ path: MTU, where: "value == '1500'" }, /is a number, but is compared with a string/u],
    [{ path: MTU, where: "value in ['1500']" }, /compared with a string/u],
    [{ path: MTU, where: "value.startsWith('1')" }, /failed on every node/u],
    [{ path: MTU, where: "value.mtu > 1" }, /has no member mtu/u],
    [{ path: PORT, where: "has(value.mut)" }, /no member mut; expected mtu/u],
    [{ path: "/ports", where: "value.port.exists(p, false && p['mut'] == 1)" }, /no member mut/u],
    [{ path: PORT, where: "value.speed > 1" }, /failed on every node.*has\(/u],
    [{ path: MTU, where: "range(999).all(a, range(999).all(b, b < value))" }, /more than 250000 values/u],
    [{ kind: "Peer" }, /unknown kind Peer/u],
    [{ kind: "VLAN" }, /no selected device has the kind VLAN/u],
    [{ kind: "VLAN", path: MTU }, /either/u],
    [{}, /either/u],
    [{ path: MTU, revision: 9 }, /no revision 9/u],
    [{ path: MTU, selector: "role=leaf" }, /matches no device/u],
  ] as const)
    expect((await ask(api, query)).body.message, JSON.stringify(query)).toMatch(message);
  expect(await api.cli("query", "r1", "/nothing")).toMatchObject({ code: 2, out: "" });
  expect((await ask(api, { path: MTU, where: "value > 1500.5 || value in [1, 2]" })).body.total).toBe(0);
});

test("each limit is an error on the first page", async () => {
  const api = await openTestApi();
  await importConfig(api.store, "r1", manyPorts(5));
  for (const [limit, groupBy] of [
    [{ rows: 4 }],
    [{ groups: 4 }, "value"],
    [{ valueLength: 20 }],
    [{ resultLength: 200 }],
    [{ seconds: 0 }],
  ] as const) {
    const query = fleetQuery.parse({ selector: "*", path: "/ports/port", limit: 1, groupBy });
    await expect(queryPages(contextOf(api), { ...QUERY_LIMITS, ...limit })(query)).rejects.toMatchObject({
      body: { code: "query-limit" },
    });
  }
});

test("secrets can be neither shown, grouped nor probed", async () => {
  const api = await openTestApi();
  const system = { contact: "hunter2", password: "hunter2", "snmp-user": [{ password: "hunter2", access: "ro" }] };
  const rewrite = (item: Item): Item =>
    item.kind === "leaf" && item.path.endsWith("contact")
      ? { ...item, value: { kind: "sealed", type: "string", keyId: "hunter2", hmac: "0".repeat(64) } }
      : item;
  await importConfig(api.store, "r1", { "net:system": system }, { rewrite });
  for (const path of ["/system/password", "/system/snmp-user", "/system/snmp-user[password=hunter2]/access"])
    expect((await ask(api, { path, groupBy: "value" })).body.message).toMatch(/secrets and anydata cannot be queried/u);
  for (const where of ["value.password == 'hunter2'", "'password' in value", "size(value['snmp-user']) > 0"])
    expect((await ask(api, { path: "/system", where })).body.message).toMatch(/is a secret/u);
  const probe = await ask(api, { path: "/system", where: "value.exists(name, dyn(value[name]) == 'hunter2')" });
  expect(probe.body.total).toBe(0);
  for (const query of [
    { path: "/system" },
    { path: "/system", groupBy: "value" },
    { path: "/system/contact", where: "value != ''" },
  ]) {
    const { text, body: page } = await ask(api, query);
    expect(text).not.toContain("hunter2");
    expect(page.notes).toMatchObject([{ reason: "not-evaluated" }]);
  }
});

test("a cursor is bound to its query and revision, and survives a restart", async () => {
  const api = await openTestApi();
  for (const name of ["r1", "r2"]) await importConfig(api.store, name, manyPorts(2));
  const query = { selector: "*", path: MTU, limit: 3 };
  const cursor = (await ask(api, query)).body.next!;
  await importConfig(api.store, "r2", ports());
  const last = { revision: 2, rows: [{ device: "r2", path: "/net:ports/port[name='e1']/mtu" }] };
  expect((await ask(api, { ...query, cursor })).body).toMatchObject(last);
  const afterRestart = () => queryPages(contextOf(api))({ ...query, cursor });
  expect(await afterRestart()).toMatchObject({ ...last, next: undefined });
  for (const wrong of [
    { where: "true" },
    { selector: "r1" },
    { revision: 3 },
    { cursor: `N${cursor.slice(1)}` },
    { cursor: "" },
  ])
    expect((await ask(api, { ...query, cursor, ...wrong })).body.message).toMatch(/cursor/u);
  await removeDevice(api.store, "r1", "tester");
  await expect(afterRestart()).rejects.toMatchObject({ body: { code: "cursor-expired" } });
});

test("the command reads every page, and its output stays text", async () => {
  const api = await openTestApi();
  const values = ["=1+1", " @SUM(1)", "-2+3", "-5", 'a,"b"\nc', "\u202eevil\r"];
  await importConfig(api.store, "r1", { ...manyPorts(5001), "net:system": { dns: values } });
  await api.store.putDevice({ device: deviceRecord("d2", { name: "r2" }), actor: "t", key: "new" });
  const all = JSON.parse((await api.cli("query", "r1", MTU, "--json")).out);
  expect([all.rows.length, all.rows.at(-1).path, all.next]).toEqual([
    5001,
    "/net:ports/port[name='e5000']/mtu",
    undefined,
  ]);
  const { out, err } = await api.cli("query", "*", "/system/dns", "--as", "csv");
  expect(
    parse<{ value: string }>(out, { columns: true })
      .map(({ value }) => value)
      .sort(),
  ).toEqual(["'=1+1", "' @SUM(1)", "'-2+3", "-5", 'a,"b"\nc', "\u202eevil\r"].sort());
  expect(err).toBe(
    "Warning: r2: no desired configuration at revision 1: not imported\n6 rows; searched 1 of 2 devices at revision 1.\n",
  );
  expect((await api.cli("query", "r1", "/system/dns")).out).toContain("\\u{202e}evil\\r");
});

test.each(["/ports/port", "/ports/port/speed"])("a query of %s lets other requests run", async (path) => {
  const api = await openTestApi();
  await importConfig(
    api.store,
    "r1",
    ports(...Array.from({ length: 200 }, (_, at) => ({ name: `e${at}`, speed: `${at}` }))),
  );
  // Each evaluation takes 1 ms of a clock that nothing else advances.
  let [now, inTurn, longest, isRunning] = [0, 0, 0, true];
  const evaluate = Where.prototype.test;
  const spies = [
    vi.spyOn(performance, "now").mockImplementation(() => now),
    vi.spyOn(Where.prototype, "test").mockImplementation(function (this: Where, value) {
      now += 1;
      longest = Math.max(longest, ++inTurn);
      return evaluate.call(this, value);
    }),
  ];
  onTestFinished(() => spies.forEach((spy) => spy.mockRestore()));
  const otherWork = (): void => {
    inTurn = 0;
    if (isRunning) setImmediate(otherWork);
  };
  otherWork();
  const query = { selector: "*", path, where: "value == value", limit: 1 };
  const page = await queryPages(contextOf(api))(query).finally(() => (isRunning = false));
  expect(page.total).toBe(200);
  expect(longest).toBeLessThanOrEqual(30);
});
