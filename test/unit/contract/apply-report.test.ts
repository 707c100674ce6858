import { expect, test } from "vitest";
import { notApplied } from "../../../contract/temporal/cut-outcomes.ts";
import { finishedDevice, mostUrgent } from "../../../workflows/display/report-text.ts";
import { reportedText } from "../../../workflows/display/ui-text.ts";

test.for([
  ["ASCII", "x"],
  ["Chinese", "锁"],
  ["control", "\u0008"],
])("a thousand reports of long errors in %s characters fit a plan's history", ([, character]) => {
  const error = `locked: ${character.repeat(2_000)}`;
  const failure = { step: "prepare", attempt: 6, reason: reportedText(error) };
  const device = finishedDevice("r1", notApplied("d-1", error), failure);
  const shown = mostUrgent(Array.from({ length: 100 }, () => device));
  expect(device.message).toContain(`locked: ${character}`);
  expect(1_000 * Buffer.byteLength(JSON.stringify(shown))).toBeLessThan(30 * 2 ** 20);
});
