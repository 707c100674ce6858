import { describe, expect, onTestFinished, test, vi } from "vitest";
import type { StatusView } from "../../../contract/api/system/views.ts";
import type { DeviceDetail, DeviceView, StartedDevice } from "../../../contract/api/devices/views.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import { importDevice, putMtuService, putPlan } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { body, commit, deviceRecord, writesOf } from "../../support/graph-bodies.ts";

const R1 = { id: "d-aaaaaaaa", name: "r1" };

describe("adding", () => {
  test("starts one first contact with what was asked, under an id of its own", async () => {
    const api = await openTestApi();
    const sha256 = `SHA256:${"A".repeat(43)}`;
    const answer = await api.post<StartedDevice>(
      "/v1/devices",
      {
        name: "r1",
        address: "[2001:db8::1]:8300",
        credentials: "env:R1",
        hostKey: { kind: "pinned", sha256 },
        modules: [{ name: "lab", text: "module lab {}" }],
      },
      "älice",
    );
    expect(answer).toMatchObject({ status: 202, body: { name: "r1" } });
    const { device, run } = answer.body;
    expect(device).toMatch(/^d-[a-z2-7]{8}$/);
    expect(run).toBe(`device/${device}`);
    const [started] = api.temporal.started;
    expect(started).toMatchObject({
      workflow: "addDevice",
      id: run,
      input: {
        actor: "älice",
        device: {
          id: device,
          name: "r1",
          provider: "netconf",
          host: "2001:db8::1",
          port: 8300,
          hostKey: { kind: "pinned", sha256 },
        },
      },
    });
    const modules = started?.workflow === "addDevice" ? started.input.modules : undefined;
    expect(JSON.parse(await api.store.documents.getText(modules ?? ""))).toEqual({
      format: "tenure-module-folder/1",
      files: [{ path: "lab", name: "lab", text: digestOf("module lab {}") }],
    });
    expect(await api.store.devices()).toEqual([]);
  });

  test("case 105: a folder may be larger than other requests, and its limit names the setting", async () => {
    vi.stubEnv("TENURE_MAX_YANG_MB", "18");
    onTestFinished(() => void vi.unstubAllEnvs());
    const api = await openTestApi();
    const add = (megabytes: number) => {
      const modules = [{ name: "big", text: `module big { description "${"x".repeat(megabytes * 2 ** 20)}"; }` }];
      return api.post("/v1/devices", { name: "r1", address: "r1.example", credentials: "env:R1", modules });
    };
    expect(await add(17)).toMatchObject({ status: 202 });
    expect(await add(19)).toMatchObject({
      status: 413,
      body: { remedy: expect.stringContaining("TENURE_MAX_YANG_MB") },
    });
  });

  test("device set leaves saving and the SSH configuration off for a device recorded without them", async () => {
    const api = await openTestApi();
    await api.store.putDevice({ device: deviceRecord("d1"), actor: "ada", key: "add" });
    await api.post("/v1/devices/d1/settings", { credentials: "env:NEW" });
    await api.post("/v1/devices", { name: "new", address: "new.example", credentials: "env:NEW" });
    const devices = api.temporal.started.flatMap((run) => (run.workflow === "addDevice" ? [run.input.device] : []));
    expect(devices.map(({ save, ssh }) => [save, ssh?.useConfig])).toEqual([
      [undefined, undefined],
      [true, true],
    ]);
  });

  test.each([
    ["an address with a path", { address: "r1.example/x" }],
    ["an address with a user", { address: "admin@r1.example" }],
    ["a bare IPv6 address", { address: "2001:db8::1" }],
    ["a port out of range", { address: "r1.example:70000" }],
    ["credentials in clear", { credentials: "admin:secret" }],
    ["a name that is an id", { name: "d-aaaaaaaa" }],
    ["a name with a slash", { name: "a/b" }],
    ["a fingerprint of another form", { hostKey: { kind: "pinned", sha256: "MD5:00" } }],
    ["a CA that is no certificate", { tls: { ca: "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----" } }],
    ["a short TLS pin", { tls: { pin: "SHA256:ab" } }],
    ["a pin without verification", { tls: { mode: "insecure", pin: `sha256:${"a".repeat(64)}` } }],
    ["an unknown member", { pasword: "x" }],
  ])("%s is refused, and nothing is started", async (_name, wrong) => {
    const api = await openTestApi();
    const answer = await api.post("/v1/devices", {
      name: "r1",
      address: "r1.example",
      credentials: "env:R1",
      ...wrong,
    });
    expect(answer).toMatchObject({ status: 400, body: { code: "bad-request" } });
    expect(api.temporal.started).toEqual([]);
  });

  test.each(["/v1/devices", "/v1/devices/d1/settings", "/v1/probes", "/v1/inventory"])(
    "%s validates TLS values and puts a pin in canonical form",
    async (path) => {
      const api = await openTestApi();
      await api.store.putDevice({ device: deviceRecord("d1"), actor: "ada", key: "add" });
      const send = (tls: object) => {
        const name = path.endsWith("settings") ? undefined : "r1";
        const device = { name, address: "r1.example", credentials: "env:R1", tls };
        return api.post(path, path === "/v1/inventory" ? { devices: [device] } : device);
      };
      expect(JSON.stringify((await send({ ca: "text" })).body)).toContain("invalid tls.ca: not a certificate in PEM");
      await send({ pin: `SHA256:${"A".repeat(43)}`, serverName: "r1" });
      const [{ input }] = api.temporal.started;
      expect((input.contacts?.[0] ?? input).device.tls).toMatchObject({
        pin: `sha256:${"0".repeat(64)}`,
        serverName: "r1",
      });
    },
  );

  test("a taken name is refused; that of a removed device is free", async () => {
    const api = await openTestApi();
    const add = () => api.post("/v1/devices", { name: "r1", address: "r1.example", credentials: "env:R1" });
    await api.store.putDevice({ device: deviceRecord(R1.id, { name: "r1" }), actor: "tester", key: "1" });
    expect(await add()).toMatchObject({ status: 409, body: { code: "name-taken" } });
    await api.delete("/v1/devices/r1");
    expect((await add()).status).toBe(202);
  });

  test("one address is one device: another name for it is refused, and its own may be said again", async () => {
    const api = await openTestApi();
    const r1 = deviceRecord(R1.id, { name: "r1", host: "192.0.2.1", port: 830 });
    await api.store.putDevice({ device: r1, actor: "tester", key: "1" });
    const add = (address: string) => api.post("/v1/devices", { name: "r2", address, credentials: "env:R1" });
    expect(await add("192.0.2.1")).toMatchObject({
      status: 409,
      body: { code: "address-taken", message: "device r1 already has the address 192.0.2.1:830" },
    });
    expect((await add("192.0.2.1:831")).status).toBe(202);
    expect((await api.post("/v1/devices/r1/settings", { address: "192.0.2.1" })).status).toBe(202);
  });

  test("nobody does anything: without an actor it is refused", async () => {
    const api = await openTestApi();
    for (const actor of ["", "  ", "a\nb", "x".repeat(129)]) {
      expect(
        await api.post("/v1/devices", { name: "r1", address: "r1.example", credentials: "env:R1" }, actor),
      ).toMatchObject({ status: 400 });
    }
    expect(api.temporal.started).toEqual([]);
  });
});

describe("settings", () => {
  test("set contacts the device again with what is new and keeps the rest; a second one waits its turn", async () => {
    const api = await openTestApi();
    await api.store.putDevice({
      device: deviceRecord(R1.id, { name: "r1", host: "192.0.2.1", port: 830, givenModules: "f".repeat(64) }),
      actor: "tester",
      key: "1",
    });
    const answer = await api.post("/v1/devices/r1/settings", { credentials: "file:/r1.json" });
    expect(answer.status).toBe(202);
    expect(api.temporal.started).toMatchObject([
      {
        workflow: "addDevice",
        reuse: "after-close",
        input: {
          modules: "f".repeat(64),
          device: { id: R1.id, name: "r1", host: "192.0.2.1", credentials: "file:/r1.json", announcement: undefined },
        },
      },
    ]);
    expect(await api.post("/v1/devices/r1/settings", {})).toMatchObject({ status: 409, body: { code: "busy" } });
  });

  test("pause and resume are found by name and by id, and can follow each other again and again", async () => {
    const api = await openTestApi();
    await api.store.putDevice({ device: deviceRecord(R1.id, { name: "r1" }), actor: "tester", key: "1" });
    for (const [key, verb, state] of [
      ["r1", "pause", "paused"],
      [R1.id, "resume", "managed"],
      ["r1", "pause", "paused"],
      ["r1", "pause", "paused"],
    ] as const) {
      expect(await api.post<DeviceView>(`/v1/devices/${key}/${verb}`)).toMatchObject({ status: 200, body: { state } });
    }
    expect(await api.post("/v1/devices/r9/pause")).toMatchObject({ status: 404, body: { code: "unknown-device" } });
  });
});

describe("removal", () => {
  test("is refused while a service targets the device, naming it; afterwards only history is left", async () => {
    const api = await openTestApi();
    await importDevice(api.store, R1);
    await putMtuService(api.store, R1.id);
    const refused = await api.delete<{ readonly message: string }>("/v1/devices/r1");
    expect(refused).toMatchObject({ status: 409, body: { code: "device-in-use" } });
    expect(refused.body.message).toContain("targeted by mtu");
    await api.store.commitRevision(
      commit(
        body({
          devices: [
            writesOf(R1.id, {
              removeLinks: [{ service: "mtu", path: "/lab:ports/port[name='a/1']/mtu", relation: "owns" }],
            }),
          ],
          services: [{ kind: "remove", name: "mtu" }],
        }),
        "remove mtu",
      ),
    );
    expect(await api.delete("/v1/devices/r1")).toMatchObject({ status: 200, body: { state: "removed" } });
    expect(await api.get("/v1/devices/r1")).toMatchObject({ status: 404 });
    expect(await api.store.desiredDevice(R1.id)).toBeDefined();
  });

  test("names both a service and a plan that use the device", async () => {
    const api = await openTestApi();
    const moduleSet = await importDevice(api.store, R1);
    await putMtuService(api.store, R1.id);
    await putPlan(api.store, { id: "p-bbbbbbbb", device: R1, moduleSet, state: PlanState.waiting });
    expect((await api.delete("/v1/devices/r1")).body).toMatchObject({
      message: "device r1 is targeted by mtu and in open plan p-bbbbbbbb",
      remedy:
        "first remove it from the targets of these services, and finish or cancel these plans; or, without contacting it: tenure device decommission r1",
    });
  });

  test("is refused while a plan is open for it, naming it, also under another name", async () => {
    const api = await openTestApi();
    const moduleSet = await importDevice(api.store, R1);
    await putPlan(api.store, { id: "p-bbbbbbbb", device: R1, moduleSet, state: PlanState.waiting });
    await api.store.updateDevice({ id: R1.id, set: { name: "core-1" }, actor: "tester", key: "rename" });
    expect((await api.get<DeviceDetail>("/v1/devices/core-1")).body.openPlans).toEqual(["p-bbbbbbbb"]);
    const refused = await api.delete<{ readonly message: string }>("/v1/devices/core-1");
    expect(refused).toMatchObject({ status: 409, body: { code: "device-in-use" } });
    expect(refused.body.message).toContain("p-bbbbbbbb");
    const end = {
      plan: "p-bbbbbbbb",
      state: PlanState.withdrawn,
      actor: "tester",
      comment: undefined,
      reason: undefined,
      revision: undefined,
    };
    await api.store.recordPlanState(end);
    expect((await api.delete("/v1/devices/core-1")).status).toBe(200);
  });
});

test("how a device stands: not imported, unchecked, in sync, and unchecked again after a newer revision", async () => {
  const api = await openTestApi();
  const sync = async () => (await api.get<readonly DeviceView[]>("/v1/devices")).body.map((device) => device.sync.kind);
  const condition = {
    subject: { kind: "device", id: R1.id },
    type: "InSync",
    reason: "r",
    message: "m",
    path: undefined,
    observation: undefined,
  } as const;
  await api.store.putDevice({ device: deviceRecord("d-bbbbbbbb", { name: "r2" }), actor: "tester", key: "r2" });
  await importDevice(api.store, R1);
  expect(await sync()).toEqual(["unchecked", "not-imported"]);
  await api.store.recordCondition({ ...condition, status: "true", revision: 1 });
  expect(await sync()).toEqual(["in-sync", "not-imported"]);
  await putMtuService(api.store, R1.id);
  expect(await sync()).toEqual(["unchecked", "not-imported"]);
  await api.store.recordCondition({ ...condition, status: "false", revision: 2 });
  expect(await sync()).toEqual(["drift", "not-imported"]);
});

test("status says who owns the data, what is open, and who holds and waits for locks", async () => {
  const api = await openTestApi();
  const moduleSet = await importDevice(api.store, R1);
  await putPlan(api.store, { id: "p-bbbbbbbb", device: R1, moduleSet, state: PlanState.waiting });
  await putPlan(api.store, { id: "p-cccccccc", device: R1, moduleSet, state: PlanState.applied });
  for (const request of ["first", "second"]) {
    await api.store.locks.request({
      request,
      keys: [`device/${R1.id}`],
      workflowId: `import/${request}`,
      transaction: undefined,
    });
  }
  const { body: status } = await api.get<StatusView>("/v1/status");
  expect(status.health).toMatchObject({
    pid: process.pid,
    dataFolder: api.folder,
    revision: 1,
    temporal: { ui: api.temporal.ui },
  });
  expect(status.openPlans.map((plan) => plan.plan)).toEqual(["p-bbbbbbbb"]);
  expect(status.holders.map((entry) => entry.request.request)).toEqual(["first"]);
  expect(status.waiters.map((entry) => entry.request.request)).toEqual(["second"]);
});
