import { describe, expect, test } from "vitest";
import { fault } from "../../faults/cell.ts";
import { DEVICE_KINDS, WRITABLE_RUNNING } from "../../faults/device-kinds.ts";
import { MTU } from "../../faults/changes.ts";
import { fileHarness } from "../file-harness.ts";
import { sample } from "../samples.ts";

const RESTART_MS = 5000;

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
function runWithOutage(cell, index, durationMs) {
  return harness.run(cell, async (trial, { outage }) => {
    outage.beginAt(index, durationMs);
    const evidence = await trial.run();
    expect(outage.failures, `failed requests from number ${index}`).toBeGreaterThan(0);
    return evidence;
  });
}

describe.each(DEVICE_KINDS)("$name", (kind) => {
  const undone = kind.commitClass === "self-guarded" ? ["rolled-back", "compensated"] : [];
  const cell = cellOf(kind, { outcomes: ["applied", ...undone] });

  test("a restart of the server at any request undoes no commit that outlives its session", async () => {
    const requests = await requestsOf(cell);
    const indexes = new Set([lastVerification(requests), ...sample([...requests.keys()], kind.name.length)]);
    for (const index of indexes) await runWithOutage(cell, index, RESTART_MS);
  });
});

test("a wrong value is compensated although the server missed the read that showed it", async () => {
  const faults = [fault("write", { kind: "rewrite", path: MTU, value: "1234" })];
  const cell = cellOf(WRITABLE_RUNNING, { faults, outcomes: ["compensated"], reports: /1234/u });
  await runWithOutage(cell, lastVerification(await requestsOf(cell)), 0);
});
