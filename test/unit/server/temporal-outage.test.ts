import { expect, test } from "vitest";
import { rollbackTexts } from "../../../server/delivery/plans/temporal-outage.ts";

test("only pending commits have a deadline, which counts from the time they were sent", () => {
  const devices = Object.entries({
    late: { sentAt: 50_000 },
    unanswered: { state: "sent", commit: "unanswered", sentAt: 40_000 },
    expired: {},
    confirmed: { state: "confirmed" },
    rejected: { state: "sent", commit: "rejected" },
    cancelled: { cancelled: true },
    direct: { rollbackBy: undefined },
  }).map(([name, facts]) => ({ reference: { name }, state: "verified", sentAt: 0, rollbackBy: 200_000, ...facts }));
  expect(rollbackTexts([{ devices, timing: { confirmWindowMs: 60_000 } } as never], 70_000)).toEqual([
    "expired may have rolled back since 1970-01-01 00:01:00Z",
    "late, unanswered will roll back from 1970-01-01 00:01:40Z unless confirmed",
  ]);
});
