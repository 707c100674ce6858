import { describe, expect, test } from "vitest";
import { linesText } from "../../../../client/cli/output/terminal-text.ts";
import { listOrders, listsToOrder } from "../../../../plan/review/list-orders.ts";
import { nestedDiff } from "../../../../plan/review/nested-diff.ts";
import { planMarkdown } from "../../../../plan/review/plan-markdown.ts";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { reviewText } from "../../../../plan/review/review-text.ts";
import { at, network } from "../../../support/ownership-network.ts";

const DIGEST = "ab".repeat(32);
const header = {
  direction: "change",
  policy: "all-or-nothing",
  scope: { kind: "proposal" },
  approval: { policy: "default", approvals: 1, author: "may-approve" },
  sections: {},
};
const section = (name, more = {}) => ({
  ...{ name, operations: [], services: [], findings: [], impact: {}, completeness: "complete" },
  ...more,
});
const create = (path, after, more = {}) => ({ op: "create", path, after, impact: "ordinary", causes: [], ...more });
const ids = (count) => Array.from({ length: count }, (_, index) => String(index + 2));
const vlans = (count) =>
  ids(count)
    .sort()
    .map((id) => create(at.vlan(id), { id: Number(id), name: `tenant-${id}` }));
const texts = (lines) => lines.map(({ text }) => text);
const markdown = (review, maxLength, title = "Plan p-1") =>
  linesText(planMarkdown({ plan: "p-1", digest: DIGEST, title, review, outcomes: [], next: [] }, maxLength));

describe("case 240", () => {
  const names = ["cust10", "cust9", "red"];
  const paths = ids(10).map((id) => at.vlanName(id));
  const lines = names.flatMap((overridden) =>
    paths.map((path) => ({ kind: "overrides", path, overridden, before: "x" })),
  );
  const because = paths.slice(0, 5).map((path) => ({ device: "r1", path, reason: "overridden", required: "x" }));
  const affected = names.map((service) => ({ service, status: "inconsistent", because, more: 5 }));
  const unowned = paths.map((path) => ({ kind: "removed", path, unowned: true }));
  const review = reviewPlan({ ...header, affected }, [
    section("r1", { services: [{ service: "manual edit", lines: [...unowned, ...lines] }] }),
  ]);

  test("one line names the broken services, and each fact is below it once", () => {
    expect(review.foldedWarnings.map(({ text, details }) => [text, details.length])).toEqual([
      ["breaks services cust9, cust10, red", 30],
      ["r1: 10 objects lose nodes that no service owns.", 10],
    ]);
    expect(review.warnings).toHaveLength(43);
  });

  test("a terminal counts the details unless asked for all; Markdown folds them", () => {
    expect(linesText(reviewText(review, { showAll: "use --full" }))).toContain(
      'Warning: breaks services cust9, cust10, red\n  r1: overrides vlans vlan 2 name "x" of service cust9.\n',
    );
    expect(linesText(reviewText(review, { showAll: "use --full" }))).toContain("  ... 27 more; use --full\n");
    expect(linesText(reviewText(review)).match(/overrides/gu)).toHaveLength(30);
    expect(markdown(review)).toContain(
      "- breaks services cust9, cust10, red\n  <details><summary>30 details</summary>\n\n  - r1:",
    );
  });
});

test("the findings of a compliance rule are folded by its name, and counted for each device", () => {
  const finding = { rule: "site: mtu", severity: "warning", message: "too small" };
  const findings = ["r1", "r2"].flatMap((device) => ids(6).map((id) => ({ ...finding, device, path: at.vlan(id) })));
  expect(reviewPlan({ ...header, compliance: { findings } }, []).foldedWarnings).toMatchObject([
    { text: "r1, r2: 12 findings of compliance rule site: mtu.", details: { length: 6 } },
  ]);
});

describe("case 242", () => {
  test("entries are in natural order, unless they have positions", () => {
    expect(texts(nestedDiff(vlans(120)).filter(({ depth }) => depth === 1))).toEqual(
      ids(120).map((id) => `vlan ${id}`),
    );
    const dns = ["10.0.0.10", "10.0.0.9"].map((each) => create(at.dns(each), each, { insert: { where: "last" } }));
    expect(texts(nestedDiff(dns))).toEqual(["system", "dns 10.0.0.10", "dns 10.0.0.9"]);
  });

  test("the schema decides for lists inside a created node, and for deleted entries", () => {
    const user = [
      { name: "u10", role: "a", site: "x" },
      { name: "u9", role: "b", site: "x" },
    ];
    const operations = [
      create("/net:system", { community: ["c10", "c9"], dns: ["d10", "d9"], user }),
      ...["20", "3"].map((seq) => ({ op: "delete", path: at.filter("e0", seq), before: {} })),
    ];
    const orders = listOrders(network, listsToOrder(section("r1", { operations })));
    expect(
      texts(nestedDiff(operations, orders))
        .join(" ")
        .match(/\b[cdu]\d+|filter \d+/gu),
    ).toEqual([...["c9", "c10", "d10", "d9", "u9", "u10", "filter 20", "filter 3"]]);
  });
});

describe("case 251", () => {
  const effects = [{ kind: "Interface", message: "eth0 is shut down", operations: [] }];
  const large = reviewPlan(header, [section("r1", { operations: vlans(2000), effects, impact: { disruptive: 1 } })]);

  test.each([2000, 2001, 65_000])("%i characters keep all but the last changes", (limit) => {
    const text = markdown(large, limit);
    expect(text.length).toBeLessThanOrEqual(limit);
    expect(text.length).toBeGreaterThan(limit - 100);
    for (const part of ["eth0 is shut down", "2000 changes", "disruptive (1)", DIGEST, "tenure plan show p-1 --full"])
      expect(text).toContain(part);
    expect(text.match(/^```/gmu)).toHaveLength(4);
    expect(text).toContain(`${2000 - text.match(/tenant-/gu).length} of 2000 changes`);
  });

  test("a plan that fits is not changed", () => {
    expect(markdown(large, markdown(large).length)).toBe(markdown(large));
  });

  test("huge warnings are counted, and hostile text stays text", () => {
    const hostile = `/merge\n/close @all <b> \`\`\` ${"`@ ".repeat(3000)}`;
    const foldedWarnings = ids(500).map((id) => ({ text: hostile + id, details: [hostile, hostile] }));
    for (const limit of [2000, 20_000]) {
      const text = markdown({ ...large, foldedWarnings, terms: [hostile] }, limit, hostile);
      expect(text.length).toBeLessThanOrEqual(limit);
      expect(text).toMatch(/\d+ warnings left out[^]*Plan digest: abab/u);
      expect(text).not.toMatch(/^\s*(- )?\/| @all| <b>/mu);
    }
  });
});
