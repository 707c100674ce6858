import { expect, test } from "vitest";
import { parseDuration } from "../../../model/duration.ts";
import {
  type WindowContext,
  type WindowRequest,
  commonWindow,
  timedApproval,
  windowRefusal,
} from "../../../plan/approval/approval-window.ts";

const HOUR = 3_600_000;
const now = Date.UTC(2030, 0, 31, 12);
const hours = (count: number): number => now + count * HOUR;
const context: WindowContext = { now, earlier: [], expiresAfterMs: undefined };
const tonight = { hold: "hold", at: hours(10), expires: hours(12) } as const;

test.each<[Partial<WindowRequest>, Partial<WindowContext>, string]>([
  [{ at: hours(-24) }, {}, "--at 2030-01-30 12:00:00Z is in the past"],
  [{ until: now }, {}, "is in the past"],
  [{ at: hours(2), until: hours(1) }, {}, "later than --at"],
  [{ at: hours(2), hold: "hold" }, {}, "cannot be combined"],
  [{ at: hours(2) }, { expiresAfterMs: HOUR }, "approval.expiresAfter"],
  [{ at: hours(12) }, { earlier: [tonight] }, "does not overlap"],
  [{ until: hours(9) }, { earlier: [tonight] }, "does not overlap"],
])("%j with %j is refused", (request, more, message) => {
  expect(windowRefusal({ hold: "start", ...request }, { ...context, ...more })).toContain(message);
});

test("a window that is already open starts at once", () => {
  const request = { hold: "start", at: hours(-1), until: hours(1) } as const;
  expect(windowRefusal(request, context)).toBeUndefined();
  expect(timedApproval(request, context)).toEqual({ hold: "start", at: hours(-1), expires: hours(1) });
});

test("--until cannot extend the configured expiry", () => {
  expect(timedApproval({ hold: "start", until: hours(5) }, { ...context, expiresAfterMs: HOUR }).expires).toBe(
    hours(1),
  );
});

test("several approvals allow their overlap, and one hold makes the start manual", () => {
  const later = { hold: "hold", at: hours(11), expires: hours(20) } as const;
  expect(commonWindow([tonight, later])).toEqual({ at: hours(11), until: hours(12), start: "automatic" });
  expect(commonWindow([tonight, { hold: "hold", expires: undefined }]).start).toBe("manual");
});

test("durations need a unit and are bounded", () => {
  expect(["90s", "1h30m", "2d"].map(parseDuration)).toEqual([90_000, 1.5 * HOUR, 48 * HOUR]);
  for (const text of ["", "15", "0s", "-1m", "1.5h", "5ms", "366d"]) expect(parseDuration(text)).toBeUndefined();
});
