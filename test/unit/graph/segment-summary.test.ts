import { expect, test } from "vitest";
import { SegmentSummary, matchesFilter } from "../../../graph/audit/segment-summary.ts";

const ENTRIES = [
  { id: 1, time: "2030-05", action: "plan.approve", result: "ok", actor: "ann", subject: "p-1" },
  { id: 2, time: "2030-09", action: "device.add", result: "ok" },
  { id: 3, time: "2030-02", action: "device.add", result: "ok" },
] as const;

test.each([
  [{}, true],
  [{ since: "2030-09" }, true],
  [{ until: "2030-02" }, true],
  [{ action: "plan.", actor: "ann", subject: "p-1" }, true],
  [{ since: "2030-10" }, false],
  [{ until: "2030-01" }, false],
  [{ action: "user." }, false],
  [{ subject: "ann" }, false],
  [{ result: "refused" }, false],
])("an audit file with unordered times is read for %j: %s", (filter, expected) => {
  const summary = new SegmentSummary(ENTRIES[0].time);
  for (const entry of ENTRIES) summary.add(entry);
  expect(summary.mayMatch(filter)).toBe(expected);
  expect(ENTRIES.some((entry) => matchesFilter(entry, filter))).toBe(expected);
});
