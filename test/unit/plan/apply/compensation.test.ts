import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { DataTree } from "../../../../model/tree.ts";
import { type CompensationFacts, planCompensation } from "../../../../plan/apply/compensation.ts";
import {
  type Live,
  type PlannedChange,
  heldState,
  isOwnCandidate,
  lostInRollback,
  verificationFailure,
} from "../../../../plan/apply/verify-change.ts";
import { applyOperations } from "../../../../plan/compare/apply-operations.ts";
import { compare } from "../../../../plan/compare/compare.ts";
import { plainDevice } from "../../../../plan/device/device-words.ts";
import { operationPath } from "../../../../plan/operation.ts";
import { box, known, sealed } from "../device-model.ts";
import { content, explicit, net } from "../plan-model.ts";

function change(planned: DataTree, expected: DataTree, device = plainDevice): PlannedChange {
  return { device, planned, expected, operations: compare(expected, planned, explicit).operations };
}

const live = (tree: DataTree): Live => ({ tree, basicMode: "explicit" });

function undo(planned: PlannedChange, tree: DataTree, more: Partial<CompensationFacts> = {}) {
  const { operations, refused } = planCompensation(planned, {
    live: live(tree),
    written: undefined,
    unmanaged: { deleted: [], live: [] },
    ...more,
  });
  return {
    tree: applyOperations(tree, operations),
    refused: refused.map(({ path, reason }) => `${path.split("/").at(-1)!} ${reason}`),
  };
}

const BLUE = { name: "blue", description: "ours" };
const AFTER = { hostname: "new", vrf: [BLUE] };
const CHANGE = change(net({ hostname: "old" }), net(AFTER));

describe("compensation", () => {
  const names = fc.shuffledSubarray(["a", "b", "c", "d"]);
  const configuration = fc
    .tuple(
      fc.record(
        {
          hostname: fc.constantFrom("x", "y"),
          search: names,
          dns: names,
          rule: names.map((all) => all.map((name) => ({ name, action: all.length > 2 ? "drop" : "accept" }))),
        },
        { requiredKeys: [] },
      ),
      fc.constantFrom({}, { seconds: 5 }, { size: 1, queue: { depth: 2 } }),
    )
    .map(([nodes, choice]) => ({ ...nodes, ...choice }));

  test("restores the previous configuration after any prefix of the operations", async () => {
    await fc.assert(
      fc.property(configuration, configuration, (from, to) => {
        const [before, after] = [net(from), net(to)];
        const planned = change(before, after);
        for (let sent = 0; sent <= planned.operations.length; sent += 1) {
          const { tree, refused } = undo(planned, applyOperations(before, planned.operations.slice(0, sent)));
          expect([refused, compare(before, tree, explicit).operations]).toEqual([[], []]);
        }
      }),
    );
  });

  test("keeps newer values and undoes the other operations", () => {
    const { tree, refused } = undo(CHANGE, net({ ...AFTER, hostname: "theirs", banner: "unrelated" }));
    expect([content(tree), refused]).toEqual([{ hostname: "theirs", banner: "unrelated" }, ["hostname changed-since"]]);
  });

  test("keeps an order that somebody else set", () => {
    const order = (text: string): DataTree => net({ search: text.split("") });
    const { tree, refused } = undo(change(order("abcd"), order("dabc")), order("dcba"));
    expect(content(tree)).toEqual(content(order("dcba")));
    expect(refused).not.toEqual([]);
  });

  test("keeps a created entry that somebody has added to", () => {
    const refused = ["vrf[name='blue'] changed-since"];
    expect(
      undo(CHANGE, net({ vrf: [{ ...BLUE, backup: "blue" }], hostname: "new" }), { written: net(AFTER) }),
    ).toMatchObject({ refused });
    expect(
      undo(CHANGE, net(AFTER), { unmanaged: { deleted: [], live: ["/plan-net:net/vrf[name='blue']/colour"] } }),
    ).toMatchObject({ refused });
  });

  test("undoes a value that the device rewrote, and an entry that it created in part", () => {
    const written = net({ ...AFTER, hostname: "NEW" });
    expect(content(undo(CHANGE, written, { written }).tree)).toEqual({ hostname: "old" });
    expect(content(undo(CHANGE, net({ hostname: "old", vrf: [{ name: "blue" }] })).tree)).toEqual({ hostname: "old" });
  });

  test("does not restore an entry without its unmanaged nodes", () => {
    const unmanaged = { deleted: ["/plan-net:net/vrf[name='blue']/colour"], live: [] };
    expect(undo(change(net({ vrf: [BLUE] }), net({})), net({}), { unmanaged }).refused).toEqual([
      "vrf[name='blue'] incomplete-before-image",
    ]);
  });

  test.each([
    ["stable", []],
    ["encoded-once", ["password unreadable-secret"]],
    ["opaque", ["password unreadable-secret"]],
  ] as const)("of a secret that is returned %s", (returned, refused) => {
    const user = (letter: string): DataTree => box({ user: [{ name: "a", password: sealed(letter) }] });
    const device = known({ secrets: [{ path: "/box:box/box:user/box:password", returned }] });
    expect(undo(change(user("1"), user("2"), device), user("2")).refused).toEqual(refused);
  });
});

test.each([
  [{ ...AFTER, banner: "unrelated" }, "planned"],
  [{ hostname: "old", banner: "unrelated" }, "previous"],
  [{ hostname: "new" }, "neither"],
])("case 45: %j holds the state %s", (running, state) => {
  expect(heldState(CHANGE, live(net(running)))).toBe(state);
});

test.each([
  ["the whole change", AFTER, { hostname: "old" }, true],
  ["a part of it", { hostname: "old", vrf: [{ name: "blue" }] }, { hostname: "old" }, true],
  ["what the device made of it", { hostname: "NEW" }, { hostname: "old" }, true],
  ["an edit elsewhere", { ...AFTER, banner: "draft" }, AFTER, false],
  ["an edit inside our entry", { ...AFTER, vrf: [{ ...BLUE, backup: "blue" }] }, AFTER, false],
  ["a delete of our entry", { hostname: "new" }, AFTER, false],
])("cases 47 and 123: a candidate with %s", (_, candidate, running, isOurs) => {
  expect(
    isOwnCandidate(CHANGE, { candidate: live(net(candidate)), running: net(running), own: [net({ hostname: "NEW" })] }),
  ).toBe(isOurs);
});

test("only the out-of-band changes that a rollback undid are reported", () => {
  const lost = lostInRollback(
    CHANGE,
    net({ ...AFTER, banner: "lost", size: 1 }),
    live(net({ hostname: "old", size: 1 })),
  );
  expect(lost.map(operationPath)).toEqual(["/plan-net:net/banner"]);
});

test("case 142: a mismatch only in modules that the plan does not touch names the profile field", () => {
  expect(verificationFailure(CHANGE, change(box({}), box({ banner: "mirrored" })).operations)).toMatch(
    /does not touch box\..*managedModules/u,
  );
  expect(verificationFailure(CHANGE, CHANGE.operations)).not.toContain("managedModules");
});
