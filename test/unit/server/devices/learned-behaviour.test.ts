/** What a device teaches, and what a plan's two states are on a device that shows secrets in its own words. */
import { describe, expect, it } from "vitest";
import type { SectionBase } from "../../../../server/inventory/transactions/section-base.ts";
import { learnedFromWrite, refusedDeletes } from "../../../../server/inventory/devices/behaviour/learned-behaviour.ts";
import { heldState, verifyExpected } from "../../../../plan/apply/verify-change.ts";
import { applyOperations } from "../../../../plan/compare/apply-operations.ts";
import { compareGoal } from "../../../../plan/device/compare-device.ts";
import { type DeviceMemory, emptyMemory, remember } from "../../../../plan/device/device-memory.ts";
import type { DeviceQuirks } from "../../../../plan/device/device-quirks.ts";
import { checkStale } from "../../../../plan/stale.ts";
import type { DeviceReport } from "../../../../providers/error.ts";
import { box, boxSchema, known, sealed } from "../../plan/device-model.ts";

const BOX = "/box:box/box";
const PASSWORD = "/box:box/user[name='a']/password";
const explicit = { defaultsMode: "explicit" } as const;
const user = (more: object) => ({ user: [{ name: "a", ...more }] });

/** The parts of a planned section that these functions look at. */
function planned(before: object, goal: object, quirks: Partial<DeviceQuirks>, memory: Partial<DeviceMemory> = {}) {
  const device = known(quirks, memory);
  const observed = box(before);
  const { operations } = compareGoal(box(goal), observed, { ...explicit, device });
  const expected = applyOperations(observed, operations);
  return { schema: boxSchema, planned: observed, expected, operations, device } as unknown as SectionBase;
}

const secrets = (returned: "encoded-once" | "opaque") => ({
  secrets: [{ path: `${BOX}:user/box:password`, returned }],
});

describe("case 63: after a write", () => {
  const base = planned(user({ password: sealed("1") }), user({ password: sealed("b") }), secrets("encoded-once"));

  it("whatever the device shows is the secret that it was given, and is kept", () => {
    const shown = box(user({ password: sealed("2") }));
    expect(verifyExpected(base, { tree: shown, basicMode: "explicit" })).toEqual({ mismatches: [], adopted: [] });
    expect(learnedFromWrite(base, shown)).toEqual({
      secrets: [{ path: PASSWORD, desired: sealed("b"), shown: sealed("2") }],
      gone: [],
    });
    expect(heldState(base, { tree: shown, basicMode: "explicit" })).toBe("planned");
  });
  it("the previous text is no proof that the write took effect", () => {
    expect(heldState(base, { tree: box(user({ password: sealed("1") })), basicMode: "explicit" })).toBe("either");
  });
  it("one that is missing is a difference", () => {
    expect(verifyExpected(base, { tree: box(user({})), basicMode: "explicit" }).mismatches).toHaveLength(1);
  });
});

it("case 67: what the device makes or stamps anywhere is adopted, and nothing else", () => {
  const base = planned({ changed: "monday" }, { changed: "monday", banner: "b" }, { deviceMade: [`${BOX}:changed`] });
  const { mismatches, adopted } = verifyExpected(base, {
    tree: box({ changed: "tuesday", banner: "b" }),
    basicMode: "explicit",
  });
  expect(mismatches).toEqual([]);
  expect(adopted).toMatchObject([{ path: "/box:box/changed", value: { text: "tuesday" } }]);
  expect(
    verifyExpected(base, { tree: box({ changed: "monday", banner: "c" }), basicMode: "explicit" }).mismatches,
  ).toHaveLength(1);
});

describe("a plan is not stale", () => {
  const staleness = (before: object, now: object, quirks: Partial<DeviceQuirks>) => {
    const base = planned(before, { ...before, banner: "new" }, quirks);
    return checkStale({
      planned: { ...base, observed: base.planned, observationDigest: "1", moduleSet: "m" },
      live: { observationDigest: "2", moduleSet: "m", completeness: "complete", tree: box(now) },
      unrelated: "refuse",
      compare: { ...explicit, device: base.device },
    }).kind;
  };
  it("because a secret reads otherwise each time", () => {
    const [first, second] = [user({ password: sealed("1") }), user({ password: sealed("2") })];
    expect(staleness(first, second, secrets("opaque"))).toBe("fresh");
    expect(staleness(first, second, secrets("encoded-once"))).toBe("stale");
    expect(staleness(first, user({}), secrets("opaque"))).toBe("stale");
  });
  it("because the device made a node meanwhile", () => {
    expect(staleness(user({}), user({ uid: 7 }), { deviceMade: [`${BOX}:user/box:uid`] })).toBe("fresh");
    expect(staleness(user({}), user({ uid: 7 }), {})).toBe("stale");
  });
});

describe("case 87: a refusal teaches which delete it was about", () => {
  const base = planned({ "new-model": [null], vlan: [{ id: 1, name: "x" }], banner: "b" }, { banner: "c" }, {});
  const report = (more: Partial<DeviceReport>): DeviceReport => ({
    ...{ type: "application", tag: "invalid-value", severity: "error", message: "no", info: [] },
    pathPrefixes: { x: "urn:tenure:test:box" },
    ...more,
  });
  const pathsOf = (more: Partial<DeviceReport>) => refusedDeletes(base, [report(more)]).map(({ path }) => path);

  it.each([
    ["by its path", { path: "/x:box/x:new-model" }, ["/box:box/new-model"]],
    ["by a path below it", { path: "/x:box/x:vlan[x:id='1']/x:name" }, ["/box:box/vlan[id='1']"]],
    [
      "by a path from the request on",
      { path: "/nc:rpc/nc:edit-config/nc:config/x:box/x:new-model" },
      ["/box:box/new-model"],
    ],
    [
      "by its parent and the element",
      { path: "/x:box", info: [{ namespace: "", name: "bad-element", text: "x:new-model" }] },
      ["/box:box/new-model"],
    ],
    ["nothing by a node that is changed", { path: "/x:box/x:banner" }, []],
    ["nothing by what holds them all", { path: "/x:box" }, []],
    ["nothing without a path", {}, []],
    ["nothing by a path that cannot be read", { path: "somewhere" }, []],
    ["nothing by who may do it", { path: "/x:box/x:new-model", tag: "access-denied" }, []],
    ["nothing by a warning", { path: "/x:box/x:new-model", severity: "warning" as const }, []],
  ])("%s", (_, more, expected) => {
    expect(pathsOf(more)).toEqual(expected);
  });
});

it("what was known of a path gives way to what is new, and goes with the node", () => {
  const first = remember(emptyMemory, {
    secrets: [{ path: PASSWORD, desired: sealed("a"), shown: sealed("1") }],
    refusedDeletes: [{ path: "/box:box/new-model", message: "no" }],
  });
  const again = remember(first, { secrets: [{ path: PASSWORD, desired: sealed("b"), shown: sealed("2") }] });
  expect(again.secrets).toEqual([{ path: PASSWORD, desired: sealed("b"), shown: sealed("2") }]);
  expect(again.refusedDeletes).toEqual(first.refusedDeletes);
  expect(remember(again, { gone: ["/box:box/user[name='a']", "/box:box/new-model"] })).toEqual(emptyMemory);
});
