/** Rollouts through the command line, on enough devices for stored lists and merged activities. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, describe, expect, test } from "vitest";
import type { PlanDetail, PlanProgressView } from "../../contract/api/plans/views.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { rejects } from "../faults/cell.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, interfaceXml, mtuOn, mtuService, startSite, mtuPath, writesTo } from "../support/pipeline-site.ts";
import { type CliOutcome, runInProcess } from "../support/run-cli.ts";

const NAMES = Array.from({ length: 23 }, (_, index) => `r${index + 1}`);
const WITH_MTU = interfaceXml("eth1", "<type>ethernet</type><mtu>1234</mtu>");

let site: Site;
let devices: readonly Simulator[];
beforeAll(async () => {
  site = await startSite({ exactApprovals: true });
  devices = await site.imported(NAMES);
});
afterAll(() => site.stop());
// The tests that share these devices each put an MTU of their own, so they can run in any order.
beforeEach(() => {
  for (const each of devices) each.setFaults([]);
});

const device = (name: string): Simulator => devices[NAMES.indexOf(name)]!;
const having = (mtu: number): string[] => NAMES.filter((name) => mtuOn(device(name)) === String(mtu));

function tenure(line: string): Promise<CliOutcome> {
  return runInProcess(line.split(" "), { TENURE_HOME: site.folder, USER: "operator1" });
}

async function planBy(line: string): Promise<PlanDetail> {
  const { out, err } = await tenure(`${line} --json`);
  expect(out, err).toContain('"digest"');
  return JSON.parse(out) as PlanDetail;
}

async function put(mtu: number): Promise<string> {
  const file = join(site.folder, "uplinks.yaml");
  await writeFile(file, mtuService({ name: "uplinks", definition: "uplink", mtu, targets: NAMES }));
  return `service put ${file}`;
}

test("a canary and the failure limit stop a rollout, and retries finish it", async () => {
  const plan = await planBy(`${await put(2000)} --canary r23 --batch-size 25% --max-failures 1`);
  const { out } = await tenure(`plan show ${plan.plan}`);
  expect(out).toContain("Stops after a failed canary or more than 1 failed device.");
  expect(out).toMatch(/Batch 1 \(canary\): r23\s+Batch 2: r1\.\.r5\s+Batch 3: r6\.\.r10/u);
  for (const name of ["r23", "r2", "r7"]) device(name).setFaults([rejects("edit-config")]);

  const first = await site.apply(plan);
  expect(first).toMatchObject({ state: "partial", reason: expect.stringContaining("canary r23 failed") });
  expect(first.outcomes.filter(({ message }) => message?.startsWith("not started"))).toHaveLength(22);
  expect(having(2000)).toEqual([]);
  expect((await tenure(`plan retry ${plan.plan} r1`)).err).toContain("canary r23 must be applied before");

  device("r23").setFaults([]);
  expect((await planBy(`plan retry ${plan.plan}`)).reason).toContain("more than 1 device failed");
  expect(having(2000)).toEqual(["r1", "r3", "r4", "r5", "r6", "r8", "r9", "r10", "r23"]);

  for (const each of devices) each.setFaults([]);
  expect((await planBy(`plan retry ${plan.plan}`)).state).toBe("applied");
  expect(having(2000)).toEqual(NAMES);
  expect((await site.drift(NAMES)).map(({ kind }) => kind)).toEqual(NAMES.map(() => "in-sync"));
});

test("a cancel ends the wait between batches, and a refresh changes the rollout of the rest", async () => {
  const plan = await planBy(`${await put(3000)} --canary r2 --batch-wait 1h`);
  await site.approve(plan);
  const progress = await eventually("the wait", async () =>
    [await site.api.get<PlanProgressView>(`/plans/${plan.plan}/progress`)].find(({ waitingFor }) =>
      waitingFor?.startsWith("the next batch"),
    ),
  );
  expect(progress).toMatchObject({ devices: [], counts: { devices: 23, applied: 1, failed: 0, batch: 1, batches: 2 } });
  await tenure(`plan cancel ${plan.plan}`);
  expect((await site.waitForPlan(plan.plan)).state).toBe("partial");
  expect(having(3000)).toEqual(["r2"]);

  const rest = await planBy(`plan refresh ${plan.plan} --batch-size 20`);
  expect(await site.api.get(`/documents/${rest.digest}`)).toMatchObject({
    rollout: { canary: false, waitSeconds: 3600, batches: [expect.any(Array), ["r22", "r23"]] },
  });
});

describe("options", () => {
  beforeAll(async () => {
    const [drifted] = await site.imported(["drifted", "steady"]);
    drifted.edit(interfaceXml("eth0", "<mtu>1400</mtu>"));
  });

  test.each([
    ["--canary steady", "canary steady has no changes in this plan"],
    ["--canary r99", "there is no device r99"],
    ["--canary 1 --canary drifted", "either one number, or names"],
    ["--batch-size 0", "a whole number from 1"],
    ["--max-failures 101%", "up to 100%"],
    ["--batch-wait 5m", "needs --canary or --batch-size"],
    ["--canary 1 --policy all-or-nothing", "--policy per-device"],
    ["--canary 1 --direction accept", "has no rollout"],
  ])("refuses %s", async (options, message) => {
    const { code, err } = await tenure(`plan create --device drifted --device steady ${options}`);
    expect(err).toContain(message);
    expect(code).not.toBe(0);
  });
});

test("all-or-nothing plans take stored lists too", async () => {
  const plan = await planBy(await put(4000));
  device("r9").setFaults([rejects("edit-config", { occurrence: 1 })]);
  expect((await site.apply(plan)).state).toBe("aborted");
  expect((await planBy(`plan retry ${plan.plan}`)).state).toBe("applied");
  expect(having(4000)).toEqual(NAMES);

  for (const each of devices) each.edit(interfaceXml("eth1", "<mtu>1234</mtu>"));
  expect((await site.apply(await planBy("plan create --all --direction accept"))).state).toBe("applied");
  expect(await site.goal("r23")).toContain("1234");
});

test("a failed health check rolls its device back and stops the next batch", async () => {
  const [h1, h2] = await site.imported(["h1", "h2"], { initialConfigXml: WITH_MTU });
  const file = join(site.folder, "checks.json");
  await writeFile(
    file,
    JSON.stringify({
      checks: [{ check: "path", path: mtuPath("eth1"), condition: "value < 5000", settle: "0s", hold: "0s" }],
    }),
  );
  const plan = await planBy(`set h* ${mtuPath("eth1")} 5000 --batch-size 1 --checks ${file}`);
  h2.clearRpcs();
  expect((await site.apply(plan)).reason).toMatch(/stopped because h1 failed.*health check failed/u);
  expect(mtuOn(h1, "eth1")).toBe("1234");
  expect(writesTo(h2)).toEqual([]);
});
