/** The disk reserve stops new work and is left to open transactions and a prune. */
import fs from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
import { runInProcess } from "../support/run-cli.ts";

const MIB = 2 ** 20;
const PLENTY = 50_000;
const DIRECT = { offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" } } as const;

let site: Site;
let freeMib = PLENTY;
let refusedWrites = 0;

beforeAll(async () => {
  const { statfsSync, writeSync } = fs;
  vi.spyOn(fs, "statfsSync").mockImplementation((path) => ({
    ...statfsSync(path),
    bsize: MIB,
    blocks: 2 * PLENTY,
    bavail: freeMib,
  }));
  vi.spyOn(fs, "writeSync").mockImplementation((descriptor, ...rest) => {
    if (freeMib > 0 || descriptor <= 2) return writeSync(descriptor, ...rest);
    refusedWrites += 1;
    throw Object.assign(new Error("ENOSPC: no space left on device, write"), { code: "ENOSPC" });
  });
  syncBuiltinESMExports();
  site = await startSite({ exactApprovals: true, transaction: { confirmWindow: 300, reserve: 60 } });
});
afterEach(() => {
  freeMib = PLENTY;
});
afterAll(async () => {
  vi.restoreAllMocks();
  syncBuiltinESMExports();
  await site.stop();
});

const tenure = (line: string) => runInProcess(line.split(" "), { TENURE_HOME: site.folder, TENURE_ACTOR: "anna" });
const service = (targets: readonly string[]) =>
  mtuService({ name: targets[0]!, definition: targets[0]!, mtu: 9000, targets });
const syncOf = async (device: string) => (await site.status()).devices.find(({ name }) => name === device)!.sync.kind;

/** Resolves when the device has carried out the operation and withholds its reply. */
function holdAfter(device: Simulator, operation: string): Promise<number> {
  device.setFaults([{ id: "hold", operation, occurrence: 1, action: { kind: "hold", when: "after" } }]);
  return eventually("a held request", () => device.heldBy("hold") || undefined);
}

/** A two-phase and a direct device both have the change. */
async function openTransaction(name: string) {
  const [guarded] = await site.imported([`${name}-guarded`]);
  const [direct] = await site.imported([`${name}-direct`], DIRECT);
  const planned = await site.put(service([guarded.name, direct.name]));
  await Promise.all([holdAfter(direct, "edit-config"), site.approve(planned)]);
  return { plan: planned.plan, guarded, direct };
}

test.for([
  [PLENTY, undefined],
  [2000, ["disk-low"]],
  [100, ["disk-reserve"]],
  [0, ["disk-full"]],
] as const)("with %i MiB free the server stays ready and reports %j", async ([free, codes]) => {
  freeMib = free;
  const { address, token } = (await readApiAccess(site.folder))!;
  const ready = await fetch(`${address}/readyz`);
  const metrics = await fetch(`${address}/metrics`, { headers: { authorization: `Bearer ${token}` } });
  expect((await site.status()).alerts!.map(({ code }) => code)).toEqual(codes ?? []);
  expect([ready.status, (await ready.json()).warnings]).toEqual([200, codes]);
  expect(await metrics.text()).toContain(`\ntenure_disk_free_bytes ${free * MIB}\n`);
});

test("an open transaction confirms in the reserve", async () => {
  const { plan, guarded, direct } = await openTransaction("confirm");
  freeMib = 100;
  direct.setFaults([]);
  expect((await site.waitForPlan(plan)).state).toBe("applied");
  expect([mtuOn(guarded), mtuOn(direct), guarded.state().pending]).toEqual(["9000", "9000", undefined]);
});

test.for([100, 5])("a cancel undoes both devices with %i MiB free", async (free) => {
  const { plan, guarded, direct } = await openTransaction(`cancel${free}`);
  freeMib = free;
  await site.api.post(`/plans/${plan}/cancel`, {});
  direct.setFaults([]);
  await eventually("the undo", () => (mtuOn(guarded) ?? mtuOn(direct)) === undefined || undefined);
  freeMib = 100;
  const { outcomes } = await site.waitForPlan(plan);
  expect(outcomes.map(({ kind }) => kind).sort()).toEqual(["compensated", "rolled-back"]);
  expect((await site.status()).holders).toEqual([]);
});

test("at zero bytes a transaction sends nothing, and it ends after a restart in the reserve", async () => {
  const { plan, guarded, direct } = await openTransaction("zero");
  for (const device of [guarded, direct]) device.clearRpcs();
  freeMib = 0;
  refusedWrites = 0;
  direct.setFaults([]);
  await eventually("refused writes", () => refusedWrites > 3 || undefined);
  expect([writesTo(guarded), writesTo(direct), mtuOn(direct)]).toEqual([[], [], "9000"]);
  guarded.fireTimer();
  await site.worker().shutDown();
  freeMib = 100;
  await site.restart();
  const { outcomes } = await site.waitForPlan(plan);
  expect(outcomes.map(({ kind }) => kind).sort()).toEqual(["compensated", "rolled-back"]);
  expect([mtuOn(guarded), mtuOn(direct)]).toEqual([undefined, undefined]);
});

test("new work is refused, and a waiting plan keeps waiting", async () => {
  await site.imported(["waits"]);
  const planned = await site.put(service(["waits"]));
  freeMib = 100;
  for (const start of [
    () => site.approve(planned),
    () => site.startPut(service(["waits"])),
    () => site.importOf("waits"),
  ])
    expect(await site.refusal(start())).toMatchObject({ code: "no-space", remedy: expect.stringContaining("prune") });
  freeMib = PLENTY;
  expect((await site.apply(planned)).state).toBe("applied");
});

test("the clock can be accepted in the reserve, as a prune may need that", async () => {
  freeMib = 100;
  expect((await tenure("admin store accept-clock")).out).toContain("Accepted");
});

test("a rollout starts no further batch, and a retry finishes it", async () => {
  const names = ["batch1", "batch2", "batch3"] as const;
  const devices = await site.imported(names, DIRECT);
  const planned = await site.put(service(names), { rollout: { batchSize: "1", maxFailures: "3" } });
  await Promise.all([holdAfter(devices[0], "edit-config"), site.approve(planned)]);
  freeMib = 100;
  devices[0].setFaults([]);
  expect((await site.waitForPlan(planned.plan)).reason).toContain("the rollout stopped for lack of disk space");
  expect(devices.map((each) => mtuOn(each))).toEqual(["9000", undefined, undefined]);
  freeMib = PLENTY;
  await tenure(`plan retry ${planned.plan}`);
  expect(devices.map((each) => mtuOn(each))).toEqual(["9000", "9000", "9000"]);
});

test.for([
  ["all-or-nothing", "aborted"],
  ["per-device", "stale"],
] as const)("an approved %s plan whose turn comes in the reserve changes nothing", async ([policy, state]) => {
  const [device] = await site.imported([policy]);
  const planned = await site.put(service([policy]), { policy });
  const { revision } = (await site.status()).health;
  const locked = holdAfter(device, "read");
  const check = site.drift([policy]);
  await locked;
  await site.approve(planned);
  freeMib = 100;
  device.setFaults([]);
  await check;
  expect(await site.waitForPlan(planned.plan)).toMatchObject({ state, reason: expect.stringContaining("disk space") });
  expect([writesTo(device), (await site.status()).health.revision]).toEqual([[], revision]);
});

test.for([
  [100, "before"],
  [0, "before"],
  [5, "during"],
] as const)("with %i MiB free %s a drift check, it fails and the device is not in sync", async ([free, when]) => {
  const name = `drift${free}`;
  const [device] = await site.imported([name]);
  device.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  const reading = when === "during" ? holdAfter(device, "read") : undefined;
  const check = site.drift([name]);
  await reading;
  freeMib = free;
  device.setFaults([]);
  expect(await check).toMatchObject([{ kind: "failed", message: expect.stringContaining("not enough disk space") }]);
  expect([await syncOf(name), (await site.status()).holders]).toEqual(["unchecked", []]);
  freeMib = PLENTY;
  expect(await syncOf(name)).toBe("unchecked");
  await eventually("the record", async () =>
    (await site.show(name)).conditions.find(({ reason }) => reason === "NoSpace"),
  );
  await site.drift([name]);
  expect(await syncOf(name)).toBe("drift");
});

test("a check that failed at zero bytes is not forgotten in a restart", async () => {
  await site.imported(["restarted"]);
  freeMib = 0;
  expect(await site.drift(["restarted"])).toMatchObject([{ kind: "failed" }]);
  freeMib = 5;
  await site.worker().shutDown();
  freeMib = PLENTY;
  await site.restart();
  expect(await syncOf("restarted")).toBe("unchecked");
  await site.drift(["restarted"]);
  expect(await syncOf("restarted")).toBe("in-sync");
});

test("a restart and a prune work in the reserve, and a prune that does not fit says so", async () => {
  await site.imported(["pruned"]);
  const prune = `history prune --before ${new Date().toISOString()} --yes --json`;
  freeMib = 5;
  const refused = await tenure(prune);
  expect(refused.out + refused.err).toContain("a prune needs");
  expect(await site.refusal(site.importOf("pruned"))).toMatchObject({ remedy: expect.stringMatching(/^enlarge/u) });
  freeMib = 100;
  await site.worker().shutDown();
  await site.restart();
  expect(await syncOf("pruned")).toBe("in-sync");
  expect((await tenure(prune)).out).toContain('"dropped"');
});
