/** Single cells of the fault matrix that check more than the invariants, and a sample of the device faults. */
import { describe, expect, test } from "vitest";
import { allCells, cellName, fault, rejects } from "../faults/cell.ts";
import { OUT_OF_BAND, violations } from "../faults/invariants.ts";
import { NO_FAULT } from "../faults/scenarios.ts";
import { eventually } from "../support/eventually.ts";
import { TWO_PHASE } from "../faults/device-kinds.ts";
import { fileHarness } from "./file-harness.ts";
import { FIRST_TIER_CELLS } from "./samples.ts";

const harness = fileHarness();

describe("faults of a device", () => {
  for (const cell of FIRST_TIER_CELLS) {
    test(cellName(cell), async () => {
      await harness.run(cell);
    });
  }
});

describe.each([
  ["invalid-value", true],
  ["access-denied", undefined],
] as const)("a write refused with %s", (tag, rejected) => {
  const faults = [fault("write", { kind: "fail", tag, message: "injected failure" }, { occurrence: "every" })];
  const cells = allCells([{ name: tag, needs: ["all-or-nothing"], faults, invariantsOnly: true }]);
  for (const cell of cells.filter(({ kind }) => kind.name.startsWith("gnmi"))) {
    test(`${cell.kind.name}: ${rejected ? "is" : "is not"} a rejection of the content`, async () => {
      const { devices } = await harness.run(cell);
      expect(devices[0]!.outcome?.rejected).toBe(rejected);
    });
  }
});

test("the logins and reads of an apply are those that design/transactions.md lists", async () => {
  const counts: Record<string, string> = {};
  for (const cell of allCells([NO_FAULT]).filter(({ kind }) => kind.name.startsWith("netconf"))) {
    const { requests } = (await harness.run(cell)).devices[0]!;
    const reads = requests.filter(({ operation }) => operation === "get-config");
    const logins = [...new Set(requests.map(({ session }) => session))];
    counts[`${cell.kind.name}, ${cell.policy}`] = logins
      .map((id) => reads.filter(({ session }) => session === id).length)
      .join(" ");
  }
  expect(counts).toEqual({
    "netconf two-phase, all-or-nothing": "3 2 1 3",
    "netconf two-phase, per-device": "3 1 3",
    "netconf self-guarded, all-or-nothing": "3 3 1 1 1",
    "netconf self-guarded, per-device": "3 1 1 1",
    "netconf plain-commit, all-or-nothing": "3 3 1 1 1",
    "netconf plain-commit, per-device": "3 1 1 1",
    "netconf writable-running, all-or-nothing": "1 1 1 1 1",
    "netconf writable-running, per-device": "1 1 1 1",
  });
});

describe("case 387: a worker freezes with the lock for its confirm", () => {
  // Preflight and write take two locks each, and the verification asks for one.
  const hold = fault("lock", { kind: "hold", when: "after" }, { occurrence: 6 });

  test.for([
    ["its session is ended", [], "applied", /ended session \d+/u],
    ["the device refuses to end it", [rejects("kill-session")], "rolled-back", /process \d+ on .*injected failure/u],
    ["the device lists no sessions", [rejects("get")], "rolled-back", /process \d+ on .*does not show/u],
  ] as const)("%s", async ([name, faults, outcome, reports]) => {
    const scenario = { name, faults: [hold, ...faults], outcomes: [outcome], reports };
    await harness.run(
      { kind: TWO_PHASE, policy: "all-or-nothing", scenario },
      async (trial, { freezeWorker, alerts }) => {
        await trial.approve();
        await trial.held();
        freezeWorker();
        trial.releaseAfterInterruption();
        if (outcome !== "applied")
          expect(await eventually("the alert", () => alerts()[0]?.details?.[0])).toMatch(reports);
        const evidence = await trial.verify();
        expect(alerts()).toEqual([]);
        return evidence;
      },
    );
  });
});

test.for([
  ["refuses", rejects("get")],
  ["ends the session at", fault("get", { kind: "drop-session", when: "before" }, { occurrence: "every" })],
] as const)("a device that %s the request for its sessions is changed, and asked once", async ([name, answer]) => {
  const scenario = { name, faults: [answer], outcomes: ["applied"] } as const;
  const { devices } = await harness.run({ kind: TWO_PHASE, policy: "all-or-nothing", scenario });
  expect(devices[0]!.requests.filter(({ operation }) => operation === "get")).toHaveLength(1);
});

test("a worker that has lost its server during the read-back does not save", async () => {
  const cell = { kind: TWO_PHASE, policy: "all-or-nothing" } as const;
  const count = ({ devices }, name) =>
    devices[0].requests.filter((each) => [each.role, each.operation].includes(name)).length;
  const occurrence = count(await harness.run({ ...cell, scenario: NO_FAULT }), "get-config");
  const faults = [fault("get-config", { kind: "hold", when: "after" }, { occurrence })];
  const evidence = await harness.run(
    { ...cell, scenario: { ...NO_FAULT, faults } },
    async (trial, { freezeWorker }) => {
      await trial.approve();
      await trial.held();
      freezeWorker();
      trial.releaseAfterInterruption();
      return trial.verify();
    },
  );
  expect(count(evidence, "save")).toBe(1);
});

test("each invariant rejects falsified evidence", async () => {
  const evidence = await harness.run(allCells([NO_FAULT])[0]!);
  const device = evidence.devices[1]!;
  const falsified = [
    { running: "", inSync: false },
    { desired: "" },
    { edits: [{ operation: "merge", path: "/lab:link/mtu", value: "1" }] },
    { requests: device.requests.filter(({ operation }) => operation !== "validate") },
    { requests: device.requests.map((request) => ({ ...request, session: 1 })) },
    { events: [{ kind: "out-of-band", running: OUT_OF_BAND }] },
    { outcome: undefined },
    { outcome: { ...device.outcome!, kind: "compensated" as const }, healthy: false },
    {
      events: [
        { kind: "out-of-band", running: "<dns>theirs</dns>" },
        { kind: "commit", running: "" },
      ],
    },
    { failsCheck: true },
  ];
  expect(
    falsified.map(
      (lie) => new Set(violations({ ...evidence, devices: [{ ...device, ...lie }] }).map((text) => text.split(",")[0])),
    ),
  ).toEqual(falsified.map((_, index) => new Set([`invariant ${index + 1}`])));
});
