import { expect, test } from "vitest";
import { FailureType } from "../../../contract/failure.ts";
import { type Entry, applyInBatches, failedRow } from "../../../contract/inventory-batches.ts";

test("credentials that fail for three devices are not used again, and stop no others", async () => {
  const references = ["env:NET", ...Array<string>(5).fill("command:/vault"), "env:NET"];
  const entries = references.map((credentials, index): Entry => {
    const name = `r${String(index)}`;
    return { device: { name, credentials }, row: { action: "add", changes: [], contact: name } };
  });
  await applyInBatches(entries, 50, (batch) => {
    for (const entry of batch.filter(({ device }) => device.credentials === "command:/vault"))
      entry.row = failedRow(FailureType.authenticationFailed, "the look-up failed");
    return Promise.resolve();
  });
  const results = entries.map(({ row }) => row.error?.code ?? row.action);
  expect(results).toEqual(["add", ...Array<string>(3).fill("AuthenticationFailed"), "not-tried", "not-tried", "add"]);
});
