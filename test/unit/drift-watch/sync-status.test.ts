import { expect, test } from "vitest";
import { PARTLY_COMPARED, syncStatus } from "../../../server/inventory/devices/sync-status.ts";

const condition = {
  status: "true",
  reason: "NoDrift",
  message: "",
  time: "t",
  revision: 3,
  describes: "current",
} as const;
const facts = { newest: 3, condition, readFailed: false, overdueMs: undefined };

test.each([
  ["true", "in-sync"],
  ["false", "drift"],
] as const)("an old comparison with status %s is only the last one", (status, kind) => {
  const recent = { ...facts, condition: { ...condition, status } };
  expect(syncStatus(recent).kind).toBe(kind);
  expect(syncStatus({ ...recent, overdueMs: 4 * 3_600_000 })).toEqual({
    kind: "unchecked",
    desired: 3,
    cause: "old",
    reason: "not compared for 4 hours",
    last: { kind, revision: 3, since: "t" },
  });
});

test("a partial comparison is unknown, with its reason", () => {
  const partial = { ...condition, status: "unknown", reason: PARTLY_COMPARED, message: "a part is missing" } as const;
  expect(syncStatus({ ...facts, condition: partial })).toMatchObject({
    kind: "unchecked",
    cause: "partial",
    reason: "a part is missing",
  });
});
