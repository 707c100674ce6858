/** A rollout over a fleet in which 5 % of the devices or more fail, while Tenure's processes are killed. The tests run in order. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import type { PlanDetail } from "../../../contract/api/plans/views.ts";
import { DEFAULT_MAX_DEVICES, workflowId } from "../../../contract/workflows.ts";
import type { CheckDriftResult, ImportDevicesResult } from "../../../contract/workflows/observation.ts";
import type { Simulator } from "../../../simulator/simulator.ts";
import { PATIENCE_MS, eventually } from "../../support/eventually.ts";
import type { WorkerProcess } from "../../support/pipeline-process.ts";
import { testSeed } from "../../support/seed.ts";
import { WHOLE_MATRIX, fault, rejects } from "../cell.ts";
import { LEAF_CHANGE, leafService, linkIs, linkXml } from "../changes.ts";
import type { DeviceKind } from "../device-kinds.ts";
import { describeDevice, violations } from "../invariants.ts";
import { Fleet } from "./fleet.ts";

const SIZE = Number(process.env["TENURE_FLEET_DEVICES"] ?? (WHOLE_MATRIX ? 2000 : 60));
const LIMIT_MS = PATIENCE_MS * (2 + SIZE / 100);
const CANARIES = 2;
/**
 * The first write is unanswered, as when its worker is killed. A `direct` device that then rejects the undo may hold
 * that write, so it is quarantined.
 */
const LOST_THEN_REJECTED = [
  fault("write", { kind: "drop-session", when: "before" }, { id: "lost write" }),
  rejects("write"),
];
const FAULTS = [
  [rejects("edit-config")],
  LOST_THEN_REJECTED,
  [rejects("login")],
  [fault("write", { kind: "ignore" }, { occurrence: "every" })],
  [fault("lock", { kind: "drop-session", when: "before" }, { occurrence: "every" })],
];
/** One device in this many fails, so that a small fleet has each fault too. */
const FAILURE_INTERVAL = Math.min(20, Math.floor(SIZE / FAULTS.length));

let fleet: Fleet;
let workflowWorker: WorkerProcess;
let plan: PlanDetail;
let failing: readonly Simulator[];
let quarantined: readonly string[];

beforeAll(async () => {
  fleet = await Fleet.start();
  [workflowWorker] = await Promise.all([
    fleet.startWorker("workflows"),
    fleet.startWorker("devices"),
    fleet.startWorker("devices"),
  ]);
});
afterAll(() => fleet.stop());

/** Holds the reply to a request of a healthy two-phase device, at this fraction of the rollout. */
function holdAt(fraction: number, request: "write" | "confirm"): Simulator {
  const device = fleet.devices.find(
    (each, index) => index >= SIZE * fraction && index % 7 === 0 && !failing.includes(each),
  )!;
  device.setFaults([fault(request, { kind: "hold", when: "after" })]);
  return device;
}

function held(device: Simulator): Promise<true> {
  return eventually(`the request to ${device.name}`, () => device.heldBy("hold") > 0 || undefined, {
    limitMs: LIMIT_MS,
  });
}

async function expectInvariants(
  ended: PlanDetail,
  healthy: (device: Simulator, kind: DeviceKind) => boolean,
): Promise<void> {
  expect(ended.outcomes.filter(({ kind }) => kind !== "unknown")).toHaveLength(SIZE);
  const devices = await fleet.evidence(ended, healthy);
  const found = violations({ change: LEAF_CHANGE, oneTransaction: false, decided: true, devices });
  const affected = devices.filter(({ name }) => found.some((text) => text.includes(`, ${name}:`)));
  expect(found, affected.map(describeDevice).join("\n")).toEqual([]);
}

describe(`${SIZE} devices`, { timeout: LIMIT_MS }, () => {
  test("are added and imported", async () => {
    await fleet.addDevices(SIZE);
    const { outcomes } = await fleet.tenure<ImportDevicesResult>("import --all");
    expect(outcomes.filter(({ kind }) => kind === "imported")).toHaveLength(SIZE);
  });

  test("share one planned service", async () => {
    const file = join(fleet.site.folder, "service.yaml");
    await writeFile(
      file,
      leafService(
        "uplinks",
        fleet.devices.map(({ name }) => name),
      ),
    );
    plan = await fleet.tenure(
      `service put ${file} --canary ${CANARIES} --batch-size 50% --batch-wait 1s --max-failures 25%`,
    );
    expect(Object.keys(plan.sections)).toHaveLength(SIZE);
  });

  test("have true outcomes after a device worker and the server were killed", async () => {
    const firstFailing = CANARIES + (testSeed() % (FAILURE_INTERVAL - CANARIES));
    failing = fleet.devices.filter((_, index) => index % FAILURE_INTERVAL === firstFailing);
    for (const [index, device] of failing.entries()) device.setFaults(FAULTS[index % FAULTS.length]!);
    const [prepared, confirmed] = [holdAt(0.2, "write"), holdAt(0.7, "confirm")];
    await fleet.site.approve(plan);

    await held(prepared);
    await (await fleet.workerIn(workflowId.rollOut(plan.plan), "prepare"))!.kill();
    prepared.releaseFault("hold");
    await fleet.startWorker("devices");

    await held(confirmed);
    await Promise.all([fleet.site.worker().kill(), workflowWorker.kill()]);
    confirmed.releaseFault("hold");
    await fleet.site.restart();
    await fleet.startWorker("workflows");

    const ended = await fleet.tenure(`plan watch ${plan.plan}`);
    expect(ended.state).toBe("partial");
    const applied = new Set(ended.outcomes.filter(({ kind }) => kind === "applied").map(({ name }) => name));
    expect(failing.filter(({ name }) => applied.has(name))).toHaveLength(0);
    quarantined = ended.outcomes.filter(({ kind }) => kind === "compensation-refused").map(({ name }) => name);
    const refusing = failing.filter((device) => device.faults().some(({ action }) => action.kind === "fail"));
    expect(refusing.map(({ name }) => name)).toEqual(expect.arrayContaining([...quarantined]));
    // A self-guarded commit ends with its worker's session and is not repeated.
    await expectInvariants(
      ended,
      (device, { commitClass }) => !failing.includes(device) && commitClass !== "self-guarded",
    );
  });

  test("are finished by plan retry", async () => {
    for (const device of failing) device.setFaults([]);
    for (const name of quarantined) await fleet.tenure(`device resolve ${name}`);
    const ended = await fleet.tenure(`plan retry ${plan.plan}`);
    expect(ended.state, ended.reason).toBe("applied");
    await expectInvariants(ended, () => true);
  });

  test("show no drift and hold no locks", async () => {
    const { outcomes } = await fleet.tenure<CheckDriftResult>("drift --all");
    expect(outcomes.filter(({ kind }) => kind === "in-sync")).toHaveLength(SIZE);
    expect(await fleet.site.status()).toMatchObject({ holders: [], waiters: [], attention: [] });
  });

  if (SIZE >= DEFAULT_MAX_DEVICES)
    test(`take a change on ${DEFAULT_MAX_DEVICES} of them in one transaction`, async () => {
      const devices = fleet.devices.slice(0, DEFAULT_MAX_DEVICES);
      for (const device of devices) device.edit(linkXml(LEAF_CHANGE.before));
      const { plan: id, digest } = await fleet.tenure(
        `plan create --policy all-or-nothing ${devices.map(({ name }) => `--device ${name}`).join(" ")}`,
      );
      const ended = await fleet.tenure(`plan approve ${id} --digest ${digest}`);
      expect(ended.state, ended.reason).toBe("applied");
      const done = devices.filter(
        (each) => linkIs(each.configXml("running"), LEAF_CHANGE.after) && each.state().pending === undefined,
      );
      expect(done).toHaveLength(DEFAULT_MAX_DEVICES);
    });

  test("leave no long workflow history", async () => {
    const lengths: number[] = [];
    for await (const { historyLength } of fleet.client.workflow.list({ query: "WorkflowType != 'addDevice'" }))
      lengths.push(historyLength);
    expect(Math.max(...lengths)).toBeGreaterThan(0);
    expect(Math.max(...lengths)).toBeLessThan(10_240);
  });
});
