/** `tenure device test` from the command line to the device's state. The tests share their waits for rollback timers. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanDetail } from "../../contract/api/plans/views.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { serverClient } from "../../runtime/api/server-client.ts";
import { readModules } from "../../simulator/simulator-config.ts";
import { type Simulator } from "../../simulator/simulator.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, TWO_PORTS, startSite, writesTo } from "../support/pipeline-site.ts";
import { ciSet } from "../support/resources/ci-sets.ts";
import { runInProcess } from "../support/run-cli.ts";

const YANG = fileURLToPath(new URL("../../examples/yang", import.meta.url));
const SYSTEM = `<system xmlns="urn:tenure:demo:system"><contact>noc</contact></system>`;
const TIMER = "--timer=20";

let site: Site;
beforeAll(async () => {
  site = await startSite();
});
afterAll(() => site.stop());

const run = (...argv: string[]) => runInProcess(argv, { TENURE_HOME: site.folder });

async function planned(name: string, ...options: string[]): Promise<PlanDetail> {
  const { code, out, err } = await run("device", "test", name, ...options, "--json");
  expect(code, err).toBe(0);
  return JSON.parse(out) as PlanDetail;
}

/** Runs an approved test, and checks that device and desired state end as they began. */
async function tested(device: Simulator, plan: PlanDetail): Promise<PlanDetail> {
  const state = async () => [device.configXml("running"), await site.goal(device.name)];
  const before = await state();
  const ended = await site.apply(plan);
  expect(await state()).toEqual(before);
  expect(ended.revision).toBeUndefined();
  return ended;
}

function verdicts({ outcomes }: PlanDetail): string | undefined {
  return outcomes[0]?.test?.steps.map(({ verdict }) => verdict).join(" ");
}

test.concurrent("a two-phase device passes", async () => {
  const [device] = await site.imported(["full"], {
    offer: { startup: "offered" },
    initialConfigXml: TWO_PORTS + SYSTEM,
  });
  const plan = await planned("full", TIMER);
  expect((await run("plan", "show", plan.plan)).out).toMatch(
    /Device test: .* 20 s timer[^]*contact "noc" -> "tenure-test"/u,
  );
  expect(writesTo(device)).toEqual([]);
  const ended = await tested(device, plan);
  expect(verdicts(ended), JSON.stringify(ended)).toBe("passed passed passed passed passed passed passed passed");
  expect(ended.state).toBe("applied");
  expect(device.rpcs().map(({ operation }) => operation)).not.toContain("cancel-commit");
  expect(device.configXml("startup")).toBe(device.configXml("running"));
  expect(await site.drift(["full"])).toMatchObject([{ kind: "in-sync" }]);

  const shown = await run("device", "test", "full", `--plan=${plan.plan}`);
  expect(shown).toMatchObject({ code: 0, out: expect.stringContaining("Test of full: passed") });
});

/** Acts as a worker that announces a save and freezes. It borrows the lock of a drift check. */
async function leaveSaveUnanswered(device: Simulator): Promise<void> {
  device.setFaults([{ id: "hold", operation: "read", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  const check = site.drift([device.name]);
  await eventually("the read", () => device.heldBy("hold") || undefined);
  const { id } = await site.show(device.name);
  const { holders } = await site.status();
  const { token } = holders.find(({ request }) => request.reads === id)!;
  await serverClient(() => readApiAccess(site.folder)).announceSave({ device: id, token: token! });
  device.setFaults([]);
  await check;
}

test.concurrent("the saves of a test do not clear SaveUnanswered, and a user's save does", async () => {
  const [device] = await site.imported(["frozen"], { offer: { startup: "offered" } });
  const unanswered = async () => (await site.show("frozen")).conditions.find(({ type }) => type === "SaveUnanswered");
  await leaveSaveUnanswered(device);
  expect((await tested(device, await planned("frozen", TIMER))).state).toBe("applied");
  expect(await unanswered()).toMatchObject({ status: "true" });
  await run("device", "save", "frozen");
  expect(await unanswered()).toMatchObject({ status: "false" });
});

test.concurrent("a self-guarded device passes", async () => {
  const [device] = await site.imported(["guarded"], { offer: { confirmedCommit: "1.0", startup: "none" } });
  const ended = await tested(device, await planned("guarded", TIMER));
  expect(verdicts(ended), JSON.stringify(ended)).toBe(
    "passed passed passed passed passed unverified passed unverified",
  );
});

test.concurrent.each([
  ["gnmi", "skipped skipped passed skipped skipped"],
  ["restconf", "skipped skipped passed skipped skipped"],
] as const)("over %s the device is written and restored", async (provider, expected) => {
  const device = await site.start(provider, { [provider]: {} });
  const ca = join(site.folder, `${provider}.pem`);
  writeFileSync(ca, device.tls.ca);
  const address = `--address=127.0.0.1:${String(device.ports[provider])}`;
  await run(
    "device",
    "add",
    provider,
    address,
    `--credentials=${site.credentials}`,
    `--tls-ca=${ca}`,
    `--yang=${YANG}`,
  );
  await site.importOf(provider);
  const ended = await tested(device, await planned(provider, TIMER));
  expect(verdicts(ended), JSON.stringify(ended)).toContain(expected);
  expect(ended.state).toBe("applied");
  expect(device.events().some(({ running }) => running.includes("tenure-test"))).toBe(true);
});

test.concurrent("a confirm that is acknowledged and ignored calls for self-guarded", async () => {
  const [device] = await site.imported(["deaf"]);
  device.setFaults([{ id: "confirm", operation: "commit", occurrence: 3, action: { kind: "ignore" } }]);
  const plan = await planned("deaf", TIMER);
  expect(await tested(device, plan)).toMatchObject({ state: "aborted", outcomes: [{ kind: "rolled-back" }] });
  const shown = await run("device", "test", "deaf", `--plan=${plan.plan}`);
  expect(shown).toMatchObject({ code: 1, out: expect.stringContaining("\ncommitClass: self-guarded\n") });
});

test.concurrent.each([
  ["no-running-lock", { locks: ["candidate"] }],
  ["validate-empties-commit", { validation: "test-then-set" }],
] as const)("the quirk %s gets its override, and a refresh is a test again", async (quirk, overrides) => {
  const [device] = await site.imported([quirk], { quirks: [quirk] });
  const ended = await tested(device, await planned(quirk, TIMER));
  expect(ended.outcomes[0]?.test, JSON.stringify(ended)).toMatchObject({ passed: false, overrides });
  expect((await run("plan", "refresh", ended.plan)).out).toContain("Device test: ");
});

test.concurrent.each([
  ["juniper-junos", { verdict: "passed" }],
  [undefined, { verdict: "failed", overrides: { insertAttributes: "standard" } }],
] as const)("an insert is tried in the candidate of %s, and the test goes on", async (family, expected) => {
  const name = `insert-${expected.verdict}`;
  const modules = await readModules(ciSet("junos").paths);
  const namespace = (part: string) =>
    /namespace "?([^";]+)/u.exec(modules.find((each) => each.name.includes(part))!.text)![1];
  const initialConfigXml = `<configuration xmlns="${namespace("conf-root")}"><snmp xmlns="${namespace("conf-snmp")}"><contact>noc</contact></snmp></configuration>`;
  const device = await site.start(name, { modules, initialConfigXml, family });
  await site.add({ name, address: `127.0.0.1:${device.port}`, profile: "juniper-junos" });
  await site.importOf(name);
  const { steps } = (await tested(device, await planned(name, TIMER))).outcomes[0].test!;
  expect(
    steps.find(({ step }) => step === "insert"),
    JSON.stringify(steps),
  ).toMatchObject(expected);
  expect(steps.find(({ step }) => step === "confirm")).toMatchObject({ verdict: "passed" });
  expect(device.events().filter(({ running }) => running.includes("tenure-1"))).toEqual([]);
  expect(device.configXml("candidate")).toBe(device.configXml("running"));
});

test.concurrent("a cancel restores the device without waiting for the timer", async () => {
  const [device] = await site.imported(["cancelled"]);
  const plan = await planned("cancelled", "--timer=300");
  await site.approve(plan);
  await eventually("the test value", () => device.configXml("running").includes("tenure-test") || undefined);
  await run("plan", "cancel", plan.plan);
  expect(await site.waitForPlan(plan.plan)).toMatchObject({ state: "cancelled", outcomes: [{ kind: "rolled-back" }] });
  expect(device.configXml("running")).not.toContain("tenure-test");
});

test.concurrent("the management interface is refused, and a paused device is not written", async () => {
  const address = "<address><ip>127.0.0.1</ip><prefix-length>8</prefix-length></address>";
  const initialConfigXml = TWO_PORTS.replace("<name>eth1</name>", `<name>eth1</name>${address}`);
  const [device] = await site.imported(["managed"], { initialConfigXml });
  const refused = await run("device", "test", "managed", "--path=/interfaces/interface[name=eth1]/description");
  expect(refused).toMatchObject({ code: 1, err: expect.stringContaining("management-path") });
  const plan = await planned("managed");
  expect((await site.section(plan, "managed")).operations).toMatchObject([{ path: expect.stringContaining("eth0") }]);
  await run("device", "pause", "managed");
  expect(await site.apply(plan)).toMatchObject({ state: "aborted", reason: expect.stringContaining("paused") });
  expect(writesTo(device)).toEqual([]);
});
