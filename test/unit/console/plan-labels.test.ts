import { expect, test } from "vitest";
import { approveLabel, statusSentence } from "../../../console/pages/plans/plan-labels.ts";
import { windowEdit, windowFields } from "../../../console/pages/plans/window-edit.ts";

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
  [{ change: { status: "needs-attention", reason: "it ended. To move it, run: tenure plan refresh p-1" } }, "it ended"],
  [{ state: "applied", change: { status: "applied" } }, undefined],
])("the status of %j continues: %s", (plan, sentence) => {
  expect(statusSentence(plan, CLOCK)).toBe(sentence);
});

const WINDOW = { at: SATURDAY, until: "2030-01-13T01:00:00Z" };
const SHOWN = { at: "2030-01-12 22:00", until: "2030-01-13 02:00" };

test("the form that moves a window shows it in the team's zone, and sends only the edited field", () => {
  expect(windowFields(WINDOW, CLOCK.zone)).toEqual(SHOWN);
  expect(windowEdit(WINDOW, SHOWN, CLOCK)).toEqual({});
  expect(windowEdit(WINDOW, { ...SHOWN, at: "sun 22:00" }, CLOCK)).toEqual({ at: "sun 22:00" });
  expect(windowEdit(WINDOW, { ...SHOWN, until: "04:00" }, CLOCK)).toEqual({ until: "04:00" });
});

test("a new end for a window that has ended keeps the start that the form shows", () => {
  const typed = { ...SHOWN, until: "+1h" };
  expect(windowEdit(WINDOW, typed, { ...CLOCK, now: Date.parse(MONDAY) })).toEqual(typed);
});
