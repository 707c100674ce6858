import { expect, test } from "vitest";
import { coded } from "../../../model/coded-text.ts";
import { partDifference } from "../../../server/delivery/plans/carry/compare-changes.ts";
import { keepsRollout } from "../../../server/delivery/transactions/rollout/kept-batches.ts";
import { webhookEvent } from "../../../server/integrations/webhooks/webhook-event.ts";

const unread = { name: "r1", desired: "d", isPredicted: true, risks: [{ message: "shown" }] };
const read = { ...unread, read: "s" };

test.each([
  ["an equal section", read, read, true],
  ["another section", read, { ...read, read: "t" }, false],
  ["other desired configuration", unread, { ...unread, desired: "e" }, false],
  ["an outage", read, unread, true],
  ["an outage of a drifted device", { ...read, isPredicted: false }, unread, false],
  ["the predicted operations", unread, read, true],
  ["other operations", unread, { ...read, isPredicted: false }, false],
  ["operations that were not all shown", { ...unread, isPredicted: false }, read, false],
  ["a further risk", unread, { ...read, risks: [{ message: "management-path" }] }, false],
  ["a risk that release 0.30 showed without its code", unread, { ...read, risks: [coded("c", [], "shown")] }, true],
  ["a further device", undefined, read, false],
  ["a missing device", read, undefined, false],
])("whether the approval of a device's part covers %s", (_name, approved, now, isSame) => {
  expect(partDifference(approved, now) === undefined).toBe(isSame);
});

const rolloutOf = (text: string) => ({
  batches: text.split(" ").map((batch) => batch.split("")),
  canary: true,
  waitSeconds: 60,
  maxFailures: 1,
});

test.each([
  ["a missing device", "ab d e", {}, true],
  ["a missing batch", "ab e", {}, true],
  ["further devices, each alone at the end", "ab cd e f g", {}, true],
  ["further devices together", "ab cd e fg", {}, false],
  ["a larger batch", "ab cd ef", {}, false],
  ["an earlier batch", "ab de", {}, false],
  ["a missing canary", "a cd e", {}, false],
  ["no canary", "cd e", {}, false],
  ["an ordinary first batch", "ab cd e", { canary: false }, false],
  ["a shorter wait", "ab cd e", { waitSeconds: 0 }, false],
  ["more failures", "ab cd e", { maxFailures: 2 }, false],
])("whether the approval of a rollout covers %s", (_name, batches, terms, isKept) => {
  expect(keepsRollout(rolloutOf("ab cd e"), { ...rolloutOf(batches), ...terms })).toBe(isKept);
});

test.each(["plan.spoiled", "plan.overdue"])("the webhook event %s names the plan and quotes nothing", (action) => {
  const entry = { id: 1, time: "t", record: 1, action, result: "failed", subject: "p-1", detail: "mtu 9000" } as const;
  const event = webhookEvent(entry, undefined);
  expect(event).toMatchObject({ type: action, data: { plan: "p-1" } });
  expect(JSON.stringify(event)).not.toContain("9000");
});
