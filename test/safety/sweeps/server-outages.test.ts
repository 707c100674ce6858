import { describe, expect, test } from "vitest";
import { fault } from "../../faults/cell.ts";
import { DEVICE_KINDS, WRITABLE_RUNNING } from "../../faults/device-kinds.ts";
import { MTU } from "../../faults/changes.ts";
import { fileHarness } from "../file-harness.ts";
import { sample } from "../samples.ts";

const RESTART = { durationMs: 5000, endsClaims: true };
const RESTART_BETWEEN_REQUESTS = { endsClaims: true };
const LOST_REQUEST = { durationMs: 0 };

const harness = fileHarness();

const cellOf = (kind, scenario) => ({
  kind,
  policy: "all-or-nothing",
  scenario: { name: "server outage", ...scenario },
});

/** The workers' requests to the server in a run without an outage. */
async function requestsOf(cell) {
  let requests;
  await harness.run(cell, (trial, { outage }) => {
    ({ requests } = outage);
    return trial.run();
  });
  return requests;
}

/** The index of the request that journals the first read after the last write. */
const lastVerification = (requests) =>
  requests.findLastIndex(({ name, args }) => name === "report" && args[1].written !== undefined);

/** Fails unless the invariants hold and the subject has one of the scenario's outcomes. */
function runWithOutage(cell, index, terms) {
  return harness.run(cell, async (trial, { outage }) => {
    outage.beginAt(index, terms);
    const evidence = await trial.run();
    expect(outage.hasBegun, `the outage at request ${index}`).toBe(true);
    return evidence;
  });
}

describe.each(DEVICE_KINDS)("$name", (kind) => {
  const undone = kind.commitClass === "self-guarded" ? ["rolled-back", "compensated"] : [];
  const cell = cellOf(kind, { outcomes: ["applied", ...undone] });

  test("a restart of the server at any request undoes no commit that outlives its session", async () => {
    const requests = await requestsOf(cell);
    const indexes = new Set([lastVerification(requests), ...sample([...requests.keys()], kind.name.length)]);
    for (const index of indexes) await runWithOutage(cell, index, RESTART);
    await runWithOutage(cell, lastVerification(requests), RESTART_BETWEEN_REQUESTS);
  });
});

test("a restart does not fail a health check that has no settling time left", async () => {
  const checks = [{ check: "path", path: MTU, condition: "value > 1000", settle: "0s", hold: "0s" }];
  const cell = cellOf(WRITABLE_RUNNING, { checks, passesChecks: true, outcomes: ["applied"] });
  const requests = await requestsOf(cell);
  const { baseline } = requests.find(({ name, args }) => name === "report" && args[1].baseline).args[1];
  const baselineRead = requests.findIndex(({ name, args }) => name === "getDocument" && args[0] === baseline);
  await runWithOutage(cell, baselineRead, RESTART);
});

test("a wrong value is compensated although the first report of it is lost", async () => {
  const faults = [fault("write", { kind: "rewrite", path: MTU, value: "1234" })];
  const cell = cellOf(WRITABLE_RUNNING, { faults, outcomes: ["compensated"], reports: /1234/u });
  await runWithOutage(cell, lastVerification(await requestsOf(cell)), LOST_REQUEST);
});

test("a crash during verification leaves an ignored error in the journal as a warning, not as a failure", async () => {
  const stored = { kind: "store-and-fail", tag: "operation-failed", message: "log is full" };
  const cell = cellOf(WRITABLE_RUNNING, { faults: [fault("write", stored)], outcomes: ["applied"] });
  const reports = (await requestsOf(cell)).filter(({ name }) => name === "report").map(({ args }) => args[1]);
  const verified = reports.findLastIndex(({ written }) => written !== undefined);
  const journalAtCrash = Object.assign({}, ...reports.slice(0, verified));
  expect(journalAtCrash).toMatchObject({ commit: "effective", failure: "" });
  expect(journalAtCrash.warnings).toContainEqual(expect.stringContaining("log is full"));
});
