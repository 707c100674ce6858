/** A request whose computation throws, or takes long. The faults are put into the server's own classes. */
import { afterAll, afterEach, beforeAll, expect, test, vi } from "vitest";
import { workflowId } from "../../contract/workflows.ts";
import { GraphReadError } from "../../graph/database/read-error.ts";
import { DocumentError, SchemaCache } from "../../graph/documents/typed-documents.ts";
import { StoreError } from "../../graph/store-error.ts";
import { GoalCache } from "../../server/inventory/devices/goal-cache.ts";
import { newSubmission } from "../../server/base/new-id.ts";
import { cancelUnrecorded } from "../../server/delivery/plans/unrecorded-plans.ts";
import type { Simulator } from "../../simulator/simulator.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { failureOf, mtuService, startSite, writesTo } from "../support/pipeline-site.ts";
import { mtu, procedureLab } from "../support/procedure-lab.ts";

const site = await startSite();
const cli = commandLine(site);
const SERVICE = mtuService({ name: "jumbo", definition: "mtu", mtu: 9000, targets: ["r1"] });
const DEFECT = "because of a defect in Tenure";
let device: Simulator;

beforeAll(async () => {
  [device] = await site.imported(["r1"]);
});
afterEach(() => void vi.restoreAllMocks());
afterAll(() => site.stop());

const misfit = () => new DocumentError("desired state", "a node does not fit");
const procedure = () => procedureLab(site).write({ steps: [mtu("r1")] });

test.for([
  ["a put", () => "service put @", "service jumbo on device r1"],
  ["a preview", () => "service put @ --preview", "service jumbo on device r1"],
  ["a record", () => "service put @ --record", "service jumbo on device r1"],
  ["an edit", () => "set r1 /interfaces/interface[name=eth0]/mtu 9000", "device r1"],
  ["a procedure", () => `plan create --procedure ${procedure()}`, "device r1"],
] as const)("%s ends at its first defect, and names its subject", async ([, command, subject]) => {
  const trees = vi.spyOn(GoalCache.prototype, "trees").mockRejectedValue(new Error("odd"));
  const { code, text } = await cli.tenure(command(), SERVICE);
  expect(text).toContain(`compiling this change failed for ${subject} ${DEFECT}: Error: odd`);
  expect(code).toBe(1);
  expect(trees).toHaveBeenCalledTimes(1);
  expect(await site.status()).toMatchObject({ openPlans: [], holders: [] });
  expect((await site.status()).planning).toBeUndefined();
});

test("a defect in planning names the services of the proposal, and its stack is logged", async () => {
  const goalAfter = vi.spyOn(GoalCache.prototype, "goalAfter").mockRejectedValue(misfit());
  expect(failureOf(await site.submit(SERVICE))).toMatchObject({
    code: "Internal",
    message: expect.stringContaining(`failed for service jumbo on device r1 ${DEFECT}: DocumentError`),
    remedy: expect.stringContaining("report it"),
  });
  expect(goalAfter).toHaveBeenCalledTimes(1);
  expect(site.worker().errors()).toMatch(/a node does not fit.*defects\.test/u);
});

test("a defect in a direct request names the device, and not the error", async () => {
  vi.spyOn(SchemaCache.prototype, "get").mockRejectedValue(misfit());
  expect(await site.refusal(site.api.get("/devices/r1/discovery"))).toEqual({
    code: "internal",
    message: `the request failed for device r1 ${DEFECT}; see the Tenure server's log`,
  });
});

test.for([
  new StoreError("database-unavailable", "away"),
  new GraphReadError(new Error("the buffer pool is full")),
  Object.assign(new Error("too many open files"), { code: "EMFILE" }),
])("a put outlasts %s", async (error) => {
  const trees = vi.spyOn(GoalCache.prototype, "trees");
  for (let count = 0; count < 5; count += 1) trees.mockRejectedValueOnce(error);
  expect(await site.submit(SERVICE, { mode: "preview" })).toMatchObject({ kind: "compiled" });
});

test("a put that is still compiling is in the status, and a cancel ends it", async () => {
  const trees = vi.spyOn(GoalCache.prototype, "trees").mockRejectedValue(new StoreError("stopped", "away"));
  const started = await site.startPut(SERVICE, { title: "jumbo frames" });
  await eventually("a second attempt", () => trees.mock.calls.length > 1 || undefined);
  const { plan, submission } = started;
  expect((await site.status()).planning).toMatchObject([{ plan, submission, actor: expect.any(String) }]);
  expect(await cli.ok("status")).toMatch(new RegExp(`being planned.*\n.*\n${plan} .* jumbo frames\n`, "u"));

  expect(await cli.ok(`plan cancel ${plan}`)).toContain(`Cancelling plan ${plan}, which was planning`);
  expect(failureOf(await site.submitted(started)).message).toBe(`plan ${plan} was cancelled; nothing was changed`);
  expect((await site.status()).planning).toBeUndefined();
  expect((await cli.tenure(`plan cancel ${plan}`)).text).toContain("there is no plan");
});

test("a cancel that a plan's workflow refuses is refused", async () => {
  const temporal = {
    origin: async () => ({ since: "2030-01-01T00:00:00Z" }),
    update: async () => ({ kind: "answered", answer: { kind: "refused", code: "wrong-state", message: "has ended" } }),
  };
  const context = { temporal, store: { plan: async () => undefined } };
  await expect(cancelUnrecorded(context, newSubmission().plan, { actor: "a" })).rejects.toThrow("has ended");
});

test("a cancel of a record that is being committed names its revision", async () => {
  const states = [{ kind: "running" }, { kind: "completed", result: { revision: 7 } }];
  const { plan, submission } = newSubmission();
  const temporal = {
    origin: async (id) => (id === workflowId.changeService(submission) ? { since: "2030-01-01T00:00:00Z" } : undefined),
    update: async () => ({ kind: "closed" }),
    cancel: async () => undefined,
    state: async () => states.shift(),
  };
  const context = { temporal, store: { plan: async () => undefined }, closing: new AbortController().signal };
  await expect(cancelUnrecorded(context, plan, { actor: "a" })).rejects.toThrow("it was recorded as revision 7");
});

test("a put that is cancelled while it reads its devices ends as a cancelled plan", async () => {
  device.setFaults([{ id: "hold", operation: "read", occurrence: 1, action: { kind: "hold", when: "after" } }]);
  const { plan } = await site.startPut(SERVICE);
  await eventually("the read", () => device.heldBy("hold") || undefined);
  expect((await site.status()).planning).toMatchObject([{ plan }]);
  await cli.ok(`plan cancel ${plan} --comment mistake`);
  device.setFaults([]);
  await eventually("the plan", () => site.plan(plan).catch(() => undefined));
  expect(await site.waitForPlan(plan)).toMatchObject({ state: "cancelled", reason: "mistake" });
  expect(writesTo(device)).toEqual([]);
});
