import { readFileSync } from "node:fs";
import { Worker } from "@temporalio/worker";
import { expect, test } from "vitest";
import { WorkflowName } from "../../contract/workflows.ts";
import { workflowBundlePath } from "../../worker/build-workflow-bundle.ts";
import { dataConverterPaths } from "../../worker/temporal/data-converter.ts";
import { PATCHES } from "../../workflows/patches.ts";
import { type RecordedHistory, readHistories, recordHistories } from "../support/workflow-histories.ts";

/** Workflows that were started by an earlier version go on under this one: their histories still replay. */

if (process.env["UPDATE_HISTORIES"] === "1") await recordHistories();

/** For each patch, a history that the code before it recorded. Today's code cannot record these again. */
const OLD_BRANCHES: Readonly<Record<keyof typeof PATCHES, string>> = {
  "admit-start": "add-device",
  "admit-decision": "plan-and-apply-held-rejected",
  "all-unreachable": "plan-and-apply-first-unreachable",
  "final-phase": "change-service-plan",
  "full-batches": "apply-transaction-small-batches",
  "merged-steps": "apply-transaction-unmerged",
  "one-loop": "plan-and-apply-per-device-by-signal",
  "paged-reads": "check-drift-unpaged",
  "prompt-undo": "apply-transaction-undo-without-limit",
  "recovered-result": "plan-and-apply-transaction-lost",
  "slow-comparison": "check-drift-missed-heartbeat",
  "verify-before-decision": "apply-transaction-health-check",
};

const histories = readHistories();
const bundle = readFileSync(workflowBundlePath, "utf8");
const historyNamed = (name: string): RecordedHistory => histories.find((each) => each.name === name)!;

/** By the name of each history that does not replay. */
async function replayErrors(code: string, recorded: readonly RecordedHistory[]): Promise<Record<string, Error>> {
  const options = { workflowBundle: { code }, dataConverter: dataConverterPaths };
  const pending = recorded.map(({ name }) => name);
  const errors: Record<string, Error> = {};
  for await (const { error } of Worker.runReplayHistories(options, recorded)) {
    const name = pending.shift()!;
    if (error !== undefined) errors[name] = error;
  }
  expect(pending).toEqual([]);
  return errors;
}

function patchesIn({ history }: RecordedHistory): string[] {
  const markers = history.events.flatMap((each) => each.markerRecordedEventAttributes ?? []);
  const payloads = markers.flatMap(({ details }) => details["patch-data"]?.payloads ?? []);
  return payloads.map(({ data }) => JSON.parse(atob(data)).id);
}

test("every history replays", async () => {
  expect(await replayErrors(bundle, histories)).toEqual({});
});

test.each(Object.keys(PATCHES) as (keyof typeof PATCHES)[])("a history needs the old branch of %s", async (patch) => {
  const name = OLD_BRANCHES[patch];
  expect(name, "record a history with the code before the patch, and add it to OLD_BRANCHES").toBeDefined();
  const history = historyNamed(name);
  expect(patchesIn(history)).not.toContain(patch);
  const withoutOldBranch = bundle.replace("function hasPatch(name) {", `$& if (name === "${patch}") return true;`);
  const errors = await replayErrors(withoutOldBranch, [history]);
  expect(errors[name]?.name).toBe("DeterminismViolationError");
});

test("every workflow has a history", () => {
  const recorded = new Set(
    histories.map(({ history }) => /"workflowType":\{"name":"(\w+)"/.exec(JSON.stringify(history.events[0]))?.[1]),
  );
  expect([...recorded].sort()).toEqual(Object.values(WorkflowName).sort());
});

test("every patch has a history of its new branch, and every recorded patch is listed", () => {
  expect(new Set(histories.flatMap(patchesIn))).toEqual(new Set(Object.keys(PATCHES)));
});

test("a history of other steps is noticed", async () => {
  const applied = historyNamed("apply-transaction-applied");
  const other = JSON.stringify(applied).replaceAll('"name":"writeDevices"', '"name":"prepareDevice"');
  const errors = await replayErrors(bundle, [JSON.parse(other)]);
  expect(errors[applied.name]?.name).toBe("DeterminismViolationError");
});
