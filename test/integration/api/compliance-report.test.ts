import { readFileSync } from "node:fs";
import { join } from "node:path";
import { Registry } from "prom-client";
import { expect, onTestFinished, test, vi } from "vitest";
import { itemsOf } from "../../../codec/items.ts";
import type { RevisionCause } from "../../../contract/activities/transaction.ts";
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { createLogger } from "../../../runtime/logging.ts";
import { ComplianceChecks } from "../../../server/intent/compliance/compliance-checks.ts";
import { addComplianceMetrics } from "../../../server/intent/compliance/compliance-metrics.ts";
import { complianceReport } from "../../../server/intent/compliance/compliance-report.ts";
import { ViolationLog } from "../../../server/intent/compliance/violation-log.ts";
import { watchCompliance } from "../../../server/intent/compliance/watch-compliance.ts";
import { serverContext } from "../../../server/inventory/server-context.ts";
import { startWebhooks } from "../../../server/integrations/webhooks/start-webhooks.ts";
import { createRegistry } from "../../../worker/providers.ts";
import { MTU_PATH, importDevice, labTree, putMtuService } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";
import { baselinesFrom } from "../../support/baselines.ts";
import { body, deviceRecord, planRecord, testFolder, writesOf } from "../../support/graph-bodies.ts";
import { startReceiver } from "../../support/identity/webhook-receiver.ts";
import { recordDesiredAsRead } from "../../support/recorded-read.ts";
import { shiftClock } from "../../support/shifted-clock.ts";
import { recordReach } from "../../../server/inventory/devices/reach.ts";
import { Tasks } from "../../../server/base/tasks.ts";

const MTU = { name: "mtu", path: "/lab:ports/port", condition: "value.mtu == 1500" };
const port = (mtu: number, speed = "1") => ({ "lab:ports": { port: [{ name: "a/1", mtu, speed }] } });
const named = (hostname: string) => ({ "lab:system": { hostname } });

async function openLab() {
  const api = await openTestApi();
  const { store } = api;
  const commit = async (more: Parameters<typeof body>[0], cause?: RevisionCause): Promise<number> => {
    const key = String(await store.currentRevision());
    const request = {
      body: body(more),
      key,
      actor: "anna",
      cause: cause ?? { kind: "record", submission: key },
    } as const;
    return (await store.commitRevision(request)).revision;
  };
  const read = (name: string): Promise<void> => recordDesiredAsRead(store, `id-${name}`, labTree({}).schema);
  const clock = { now: Date.now() };
  const context = serverContext({ store, registry: createRegistry(), approval: { author: "may-approve" } });
  return {
    api,
    store,
    clock,
    checks: new ComplianceChecks(context, () => clock.now),
    add: async (name: string, content: object): Promise<number> => {
      await importDevice(store, { id: `id-${name}`, name }, content);
      await read(name);
      return store.currentRevision();
    },
    /** Replaces the configuration, and writes only what differs. */
    write: async (name: string, content: object, cause?: RevisionCause): Promise<number> => {
      const before = new Map((await store.desiredDevice(`id-${name}`))?.items);
      const items = itemsOf(labTree(content));
      const put = items
        .filter((item) => canonicalJson(item) !== canonicalJson(before.get(item.path)?.item ?? {}))
        .map((item) => ({ item, setBy: { kind: "import" }, retained: false }) as const);
      const remove = [...before.keys()].filter((path) => items.every((item) => item.path !== path));
      const revision = await commit({ devices: [writesOf(`id-${name}`, { put, remove })] }, cause);
      await read(name);
      return revision;
    },
    rule: async (fields: { readonly name: string } & Record<string, unknown>): Promise<number> => {
      const document = await store.documents.put(canonicalJson({ kind: "compliance", devices: "*", ...fields }));
      return commit({ definitions: [{ name: `compliance.${fields.name}`, version: "error", document }] });
    },
    report: async (query = ""): Promise<ComplianceReport> => {
      const reply = await api.get<ComplianceReport>(`/v1/compliance${query}`);
      expect(reply.status, reply.text).toBe(200);
      return reply.body;
    },
  };
}

const violations = ({ rules }: ComplianceReport) =>
  rules.flatMap(({ results }) =>
    results.flatMap(({ device, violations: own }) => own.map((each) => ({ device, ...each }))),
  );
const origins = (report: ComplianceReport) =>
  violations(report).map((each) => [each.device, each.introduced?.revision]);

test("the exit code is 0 only if something was checked and nothing failed or is unknown", async () => {
  const { api, store, add, write, rule } = await openLab();
  await add("r1", port(1500));
  await add("r2", named("r2"));
  expect(await api.cli("compliance")).toMatchObject({ code: 1, out: expect.stringContaining("no compliance rules") });
  await rule(MTU);
  expect(await api.cli("compliance")).toMatchObject({
    code: 0,
    out: expect.stringContaining("Compliant: 1 pass, 1 not applicable."),
  });
  await store.putDevice({ device: deviceRecord("id-r3", { name: "r3" }), actor: "anna", key: "r3" });
  expect(await api.cli("compliance")).toMatchObject({
    code: 1,
    out: expect.stringMatching(/unknown +r3: never read/u),
  });
  await write("r1", port(1400));
  for (const form of ["text", "csv", "junit", "html"])
    expect(await api.cli("compliance", "--as", form)).toMatchObject({ code: 3, out: expect.stringContaining("1400") });
  expect((await api.cli("compliance", "r2", "--json")).code).toBe(0);
  expect(await api.cli("compliance", "--rule", "ntp")).toMatchObject({
    code: 1,
    err: expect.stringContaining("one of: mtu"),
  });
  expect(await api.cli("compliance", "r9")).toMatchObject({ code: 1, out: "" });
  expect((await api.cli("compliance", "--json", "--as", "csv")).code).toBe(2);
});

test.each([1, 1000])(
  "a violation names the plan that began its last unbroken run (baselines from %d nodes)",
  async (nodes) => {
    baselinesFrom(nodes);
    const { store, add, write, rule, report } = await openLab();
    const imported = await add("r1", port(1400));
    const ruled = await rule(MTU);
    await write("r1", port(1500));
    const plan = planRecord("p-1", { author: "carl" });
    await store.putPlan({ plan, state: "waiting" });
    await store.recordApproval({
      plan: "p-1",
      digest: plan.digest,
      approver: "bob",
      comment: undefined,
      expires: undefined,
      hold: "start",
      key: "bob",
    });
    const revision = await write("r1", port(1400), { kind: "change", plan: "p-1" });
    await write("r1", port(1400, "2"));
    await putMtuService(store, "id-r1");
    const [found] = violations(await report("?running=false"));
    expect(found).toMatchObject({ owners: ["mtu"], path: MTU_PATH.replace(/\/mtu$/u, "") });
    expect(found?.introduced).toEqual({
      revision,
      time: expect.any(String),
      cause: "change",
      plan: "p-1",
      author: "carl",
      approvers: ["bob"],
    });
    expect(violations(await report(`?revision=${String(ruled)}`))).toMatchObject([
      { owners: [], introduced: { revision: imported, cause: "import", beforeRule: true } },
    ]);
    expect((await report(`?revision=${String(imported)}`)).rules).toEqual([]);
  },
);

test("a missing node dates from its deletion, and a duplicate from the later node", async () => {
  const { add, write, rule, report } = await openLab();
  await rule({ name: "dns", path: "/lab:dns", required: true, devices: "r1" });
  await rule({ name: "names", path: "/lab:system/hostname", unique: true });
  await add("r1", { ...named("a"), "lab:dns": ["192.0.2.1"] });
  await add("r2", named("b"));
  const deleted = await write("r1", named("a"));
  const second = await write("r2", named("a"));
  const third = await add("r3", named("a"));
  await write("r2", { ...named("b"), ...port(1) });
  expect(origins(await report("?rule=dns"))).toEqual([["r1", deleted]]);
  expect(origins(await report("?rule=names"))).toEqual([
    ["r1", second],
    ["r3", third],
  ]);
  expect(origins(await report("?rule=names&selector=r3"))).toEqual([["r3", third]]);
});

test("an earlier revision has its own waivers and time, and today's drift only for an unchanged device", async () => {
  const { store, add, write, rule, report } = await openLab();
  await add("r1", port(1400));
  await add("r2", port(1500));
  const revision = await rule({ ...MTU, waivers: [{ devices: "r1", reason: "old link", expires: "2100-01-01" }] });
  const current = await write("r2", port(1500, "2"));
  for (const id of ["id-r1", "id-r2"])
    await store.recordCondition({
      subject: { kind: "device", id },
      type: "InSync",
      status: "false",
      reason: "Drift",
      message: "",
      path: undefined,
      revision: current,
      observation: undefined,
    });
  const then = await report(`?revision=${String(revision)}`);
  expect(then).toMatchObject({
    time: then.revisionTime,
    totals: { pass: 2, waived: 1 },
    drifted: ["r1"],
    unverified: ["r2"],
  });
  expect(await report("?at=2100-01-02T00:00:00Z")).toMatchObject({
    totals: { fail: 1, waived: 0 },
    drifted: ["r1", "r2"],
  });
});

test("rules on one path share a reading and keep their own results and devices", async () => {
  const lab = await openLab();
  await lab.add("r1", port(1500));
  await lab.add("r2", port(9000));
  await lab.rule({ ...MTU, name: "a" });
  await lab.rule({ ...MTU, name: "b", condition: "value.mtu == 9000" });
  await lab.rule({ ...MTU, name: "c", devices: "r2" });
  const reads = vi.spyOn(lab.store.running.versions, "content");
  const { rules } = await lab.checks.current();
  expect(rules.map(({ results }) => results.map(({ result }) => result))).toEqual([
    ["pass", "fail"],
    ["fail", "pass"],
    ["fail"],
  ]);
  expect(reads).toHaveBeenCalledTimes(1);
});

test("counts and metrics share one check until something changes", async () => {
  const { store, checks, add, write, rule, report } = await openLab();
  await add("r1", port(1500));
  await rule(MTU);
  const metrics = new Registry();
  addComplianceMetrics(metrics, store, checks);
  expect(await checks.current()).toBe(await checks.current());
  expect(await metrics.metrics()).toContain('tenure_compliance_results{rule="mtu",severity="error",result="fail"} 0');
  await write("r1", port(1400));
  await checks.current();
  expect(await metrics.metrics()).toContain('result="fail"} 1');
  expect((await report("?detail=counts")).rules).toMatchObject([{ counts: { fail: 1 }, results: [] }]);
  checks.current = () => new Promise(() => undefined);
  expect(await metrics.metrics()).toContain("tenure_compliance_revision 3");
});

test("the default report and the metrics judge the last read, and an old one is unknown", async () => {
  const { api, store, checks, add, rule, report } = await openLab();
  const imported = await add("r1", port(1400));
  await rule(MTU);
  expect(origins(await report())).toEqual([["r1", imported]]);
  await putMtuService(store, "id-r1");
  await rule({ ...MTU, condition: "value.mtu == 9000" });
  expect(await api.cli("compliance")).toMatchObject({ code: 3, out: expect.stringContaining("in version 1") });
  expect(await api.cli("compliance", "--desired")).toMatchObject({
    code: 0,
    out: expect.stringContaining("Compliant (desired state only): 1 pass."),
  });
  const results = async () => (await checks.current()).rules[0]?.results.map(({ result }) => result);
  expect(await results()).toEqual(["fail"]);
  shiftClock(25 * 3_600_000);
  onTestFinished(() => shiftClock(0));
  expect(await results()).toEqual(["unknown"]);
  expect(await api.cli("compliance")).toMatchObject({ code: 1, out: expect.stringContaining("too old") });
});

test("after a failed read a pass is unknown and a violation stays, and an old read of a paused device proves nothing", async () => {
  const { store, checks, add, rule } = await openLab();
  await add("r1", port(1500));
  await add("r2", port(1400));
  await rule(MTU);
  const results = async () => (await checks.current()).rules[0]?.results.map(({ result }) => result);
  expect(await results()).toEqual(["pass", "fail"]);
  for (const id of ["id-r1", "id-r2"]) await recordReach(checks.context, id, { code: "Unreachable", message: "down" });
  expect(await results()).toEqual(["unknown", "fail"]);
  const [first] = await store.devices();
  await store.putDevice({ device: { ...first!, state: "paused" }, actor: "anna", key: "pause" });
  shiftClock(25 * 3_600_000);
  onTestFinished(() => shiftClock(0));
  expect(await results()).toEqual(["unknown", "unknown"]);
});

test("a violation is announced once, across restarts and a failed write, and again after its waiver", async () => {
  const { store, checks, clock, add, write, rule } = await openLab();
  /** Each call is a new start of the server. */
  const announced = async (): Promise<readonly unknown[]> => {
    const log = await ViolationLog.open(store);
    await log.announce(await checks.current()).finally(() => log.close());
    return (await store.audit.after(0)).flatMap((each) =>
      each.violations ? `${each.subject ?? ""} ${each.violations.devices}` : [],
    );
  };
  await rule({ ...MTU, waivers: [{ devices: "r2", reason: "old link", expires: "2100-01-01" }] });
  await add("r1", port(1400));
  await add("r2", port(1400));
  const record = store.audit.record.bind(store.audit);
  store.audit.record = (event) => record(event).then(() => Promise.reject(new Error("killed")));
  await expect(announced()).rejects.toThrow("killed");
  store.audit.record = record;
  await write("r1", port(1300));
  expect(await announced()).toEqual(["mtu r1"]);
  clock.now = Date.parse("2100-01-02");
  store.audit.record = () => Promise.reject(new Error("disk full"));
  await expect(announced()).rejects.toThrow("disk full");
  store.audit.record = record;
  await write("r1", port(1500));
  expect(await announced()).toEqual(["mtu r1", "mtu r2"]);
  await write("r1", port(1400));
  expect(await announced()).toEqual(["mtu r1", "mtu r2", "mtu r1"]);
  const backup = testFolder();
  await store.backup(backup);
  expect(readFileSync(join(backup, "access", "compliance.jsonl"), "utf8")).toContain("mtu id-r2");
});

test("an import's violation reaches a webhook without configuration", async () => {
  const { store, checks, add, rule } = await openLab();
  const receiver = await startReceiver();
  onTestFinished(receiver.stop);
  const tasks = new Tasks(createLogger({ name: "test", write: () => undefined }));
  onTestFinished(
    (await startWebhooks([{ ...receiver.settings, events: ["compliance.violation"] }], { store, tasks })).close,
  );
  onTestFinished(watchCompliance({ store, checks, tasks }));
  await rule(MTU);
  await add("r1", port(1400));
  expect(await receiver.accepted(1)).toEqual([
    {
      type: "compliance.violation",
      timestamp: expect.any(String),
      text: "Compliance rule mtu (error): 1 new violation on r1 at revision 2.",
      data: { rule: "mtu", severity: "error", count: "1", devices: "r1", revision: "2" },
    },
  ]);
});

test("no revision is blamed if the history was pruned or the search runs out of time", async () => {
  const { store, checks, add, write, rule, report } = await openLab();
  await rule(MTU);
  await add("r1", port(1400));
  const last = await write("r1", port(1300));
  let time = Date.now();
  const slow = new ComplianceChecks(checks.context, () => (time += 60_000));
  expect(violations(await complianceReport(slow, { detail: "all" }))).toMatchObject([
    { untraced: { reason: "limit", since: last } },
  ]);
  await store.prune({ before: new Date("2999-01-01T00:00:00Z"), actor: "anna", key: "prune" });
  const since = (await store.prunedAt())?.revision;
  const later = await add("r2", port(1400));
  const found = violations(await report());
  expect(found).toMatchObject([{ untraced: { reason: "pruned", since } }, { introduced: { revision: later } }]);
  expect(found[0]?.introduced).toBeUndefined();
});
