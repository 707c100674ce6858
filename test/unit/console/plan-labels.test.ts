import { expect, test } from "vitest";
import { approveLabel, statusSentence } from "../../../console/pages/plans/plan-labels.ts";

/** A Tuesday. */
const CLOCK = { now: Date.parse("2030-01-08T10:00:00Z"), zone: "Europe/Berlin" };
const SATURDAY = "2030-01-12T21:00:00Z";
const MONDAY = "2030-01-14T05:00:00Z";
const OPEN = { isOpen: true, from: "2030-01-08T10:00:00Z" };
const CLOSED = { isOpen: false, from: MONDAY };

test.each([
  [{}, "applying", "Approve and apply now"],
  [{}, "waiting", "Approve (more approvals needed)"],
  [{}, "held", "Approve and apply later"],
  [{ staleBecause: ["r1 changed"] }, "applying", "Approve and apply if unchanged"],
  [{ requestedWindow: { at: SATURDAY } }, "applying", "Approve for Sat 22:00 CET"],
  [{ requestedWindow: { at: "2030-01-15T08:00:00Z" } }, "applying", "Approve for Tue 15 Jan 2030 09:00 CET"],
  [{ requestedWindow: { at: "2030-01-08T09:00:00Z" } }, "applying", "Approve and apply now"],
  [{ window: { at: SATURDAY } }, "waiting", "Approve for Sat 22:00 CET (more approvals needed)"],
  [{ schedule: [CLOSED] }, "held", "Approve for Mon 06:00 CET"],
  [{ requestedWindow: { at: SATURDAY }, schedule: [CLOSED] }, "held", "Approve for Mon 06:00 CET"],
  [{ schedule: [{ ...CLOSED, freeze: "audit" }] }, "held", "Approve for Mon 06:00 CET, after the freeze"],
  [{ schedule: [OPEN] }, "applying", "Approve and apply now"],
  [{ schedule: [OPEN, CLOSED] }, "applying", "Approve and start now (some devices wait)"],
])("the button for %j, which leads to %s, says: %s", (plan, leadsTo, label) => {
  expect(approveLabel(plan, { allowed: true, leadsTo }, undefined, CLOCK)).toBe(label);
});

const scheduled = { state: "held", change: { status: "scheduled", reason: "until its devices may be changed" } };

test.each([
  [{ ...scheduled, plannedWindow: { at: SATURDAY } }, "for Sat 22:00 CET"],
  [{ ...scheduled, startsManually: true }, "until somebody applies it"],
  [{ ...scheduled, waitsFor: "disk space" }, "waits for disk space"],
  [{ state: "waiting", waitsFor: "1 approval", change: { status: "needs-approval" } }, "waits for 1 approval"],
  [{ state: "partial", change: { status: "needs-approval", reason: "for r2. Run: tenure plan show p-3" } }, "for r2"],
  [{ state: "stale", change: { status: "needs-attention", reason: "stale: r1 changed" } }, "out of date: r1 changed"],
  [{ state: "applied", change: { status: "applied" } }, undefined],
])("the status of %j continues: %s", (plan, sentence) => {
  expect(statusSentence(plan, CLOCK)).toBe(sentence);
});
