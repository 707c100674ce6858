import { describe, expect, test } from "vitest";
import { deviceRanges } from "../../../../plan/review/device-ranges.ts";
import { nestedDiff } from "../../../../plan/review/nested-diff.ts";
import { pathWords } from "../../../../plan/review/path-words.ts";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { CHANGE_MARKS } from "../../../../plan/review/review.ts";

const MTU = "/net:interfaces/interface[name='eth0']/mtu";
const header = {
  direction: "change",
  policy: "all-or-nothing",
  scope: { kind: "proposal" },
  approval: { policy: "default", approvals: 1, author: "may-approve" },
  sections: {},
};
const mtu = (after, more = {}) => ({
  ...{ op: "replace", path: MTU, before: 1500, after, impact: "ordinary" },
  causes: [{ kind: "service-put", service: "uplinks" }],
  ...more,
});
const section = (name, operations, more = {}) => ({
  ...{ name, operations, services: [], findings: [], impact: {}, completeness: "complete" },
  ...more,
});
const shown = (lines) =>
  lines.map(
    ({ kind, depth, text, remark }) =>
      `${CHANGE_MARKS[kind]} ${"  ".repeat(depth)}${text}${remark ? ` (${remark})` : ""}`,
  );

describe("nested diff", () => {
  test("nests changes under their shared parents and omits keys from an entry's body", () => {
    const lines = nestedDiff([
      { op: "create", path: "/net:vlans/vlan[id='30']", after: { id: 30, ports: ["a", "b"], up: [null] } },
      mtu(9000, { implied: [{ path: "/net:vlans/auto", before: true }] }),
      { op: "move", path: "/net:vlans/vlan[id='2']", insert: { where: "after", anchor: "/net:vlans/vlan[id='30']" } },
    ]);
    expect(shown(lines)).toEqual([
      "  vlans",
      "+   vlan 30",
      "+     up",
      '+     ports "a"',
      '+     ports "b"',
      ">   vlan 2 (after vlan 30)",
      "-   auto true (deleted implicitly)",
      "  interfaces",
      "    interface eth0",
      "~     mtu 1500 -> 9000",
    ]);
  });

  test("names the module only where siblings share a name", () => {
    const paths = ["/a:top/b:mtu", "/a:top/c:mtu", "/a:top/c:speed"];
    const lines = nestedDiff(paths.map((path) => ({ op: "create", path, after: 1 })));
    expect(shown(lines)).toEqual(["  top", "+   b:mtu 1", "+   c:mtu 1", "+   speed 1"]);
  });

  test("shows a multi-line value line by line", () => {
    const lines = nestedDiff([{ op: "replace", path: "/a:banner", before: "one\ntwo\n", after: "one\nmtu 1\n" }]);
    expect(shown(lines)).toEqual(["~ banner", "    | one", "-   | two", "+   | mtu 1"]);
  });
});

test.each([
  ["/a:port[name='ge-0/0/1']/mtu", "port ge-0/0/1 mtu"],
  ["/a:route[vrf=''][prefix='::/0']", 'route vrf="" prefix=::/0'],
  [`/a:rule[name='it''s "x"]/y']/b:z`, String.raw`rule "it's \"x\"]/y" z`],
])("%s reads as %s", (path, words) => {
  expect(pathWords(path)).toBe(words);
});

test.each([
  [["r10", "r8", "r9", "core"], "core, r8..r10"],
  [["e01", "e02", "e03", "e05", "e06"], "e01..e03, e05, e06"],
  [["r1", "r02", "r3"], "r1, r02, r3"],
])("a range covers only consecutive names: %j", (names, text) => {
  expect(deviceRanges(names)).toBe(text);
});

describe("review", () => {
  const drift = { kind: "drift", scope: "unrelated", op: "replace", path: "/a:contact", expected: "noc", found: "lab" };

  test("groups identical devices, and keeps another value or risk apart", () => {
    const review = reviewPlan(header, [
      section("e1", [mtu(9000)]),
      section("e2", [mtu(9000)], { findings: [drift] }),
      section("e3", [mtu(9000)]),
      section("e4", [mtu(9100)]),
      section("core", [mtu(9000, { impact: "management-path" })], { impact: { "management-path": 1 } }),
    ]);
    expect(review.blocks.map(({ title }) => title)).toEqual(["core", "e1..e3 (3 devices, same changes)", "e4"]);
    expect(review.blocks[1].notes).toEqual([
      'e2: Out-of-band change, not corrected by this plan: contact: desired "noc", running "lab"',
    ]);
    expect(review.warnings).toEqual(["core: this change may cut management access."]);
    expect(review.summary).toBe("5 changes on 5 devices.");
  });

  test("a risk to a device comes after the warnings about single nodes", () => {
    const { warnings } = reviewPlan(header, [
      section("a", [mtu(9000)], { impact: { "management-path": 1 } }),
      section("b", [mtu(9000)], { findings: [{ ...drift, scope: "touched", path: MTU }] }),
    ]);
    expect(warnings).toEqual([expect.stringContaining("b: overwrites"), "a: this change may cut management access."]);
  });

  test("an empty plan claims a match only without drift", () => {
    expect(reviewPlan(header, [section("a", []), section("b", [])])).toMatchObject({
      blocks: [],
      summary: "No changes. 2 devices match the desired configuration.",
    });
    expect(reviewPlan(header, [section("a", [], { findings: [drift] })]).summary).toBe("No changes.");
  });

  test("an accepting plan shows the change of desired state", () => {
    const findings = [{ kind: "drift", scope: "touched", op: "delete", path: "/a:location", found: "lab" }];
    const { blocks } = reviewPlan({ ...header, direction: "accept" }, [section("a", [], { findings })]);
    expect(shown(blocks[0].lines)).toEqual(['+ location "lab"']);
  });
});
