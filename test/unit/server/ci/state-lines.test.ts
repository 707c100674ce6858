/** State before and after in the comment of a pull request. */
import { expect, test } from "vitest";
import { reviewPlan } from "../../../../plan/review/review-plan.ts";
import { outcomeReport } from "../../../../server/integrations/ci/report-text.ts";

const report = (name, more) => ({ name, after: "b", compared: ["bgp"], notCompared: [], changes: [], ...more });
const change = (key, verdict) => ({ changes: [{ table: "bgp", key, before: "established", after: "idle", verdict }] });
const applied = (name, ...state) => ({ name, kind: "applied", state });

function comment(outcomes, limit = 65_000) {
  const approval = { policy: "default", approvals: 1, author: "may-approve" };
  const header = { direction: "change", policy: "all-or-nothing", scope: { kind: "proposal" }, approval };
  const review = reviewPlan(header, []);
  const job = { id: "j-1", directory: "net", commit: { id: "a".repeat(40) }, notes: [] };
  const facts = { plan: "p-1", digest: "d", state: "applied", approvers: [], earlier: [], outcomes };
  return outcomeReport(job, facts, { review, limit }).text;
}
const stateLines = (text) => text.replaceAll("\\", "").match(/(?<=^- ).*(?:state|witness).*/gmu);

test("devices with the same report share its lines, and each line says whose state it is", () => {
  const unread = { notCompared: [{ table: "ospf", reason: "refused" }] };
  const witness = report("w1", { witness: true, ...change("192.0.2.1", "loss") });
  const again = report("r3", { repeated: true, ...change("192.0.2.2", "loss") });
  const outcomes = [
    applied("r1", report("r1", unread)),
    applied("r2", report("r2", unread)),
    applied("r3", report("r3"), witness, again),
    { name: "r4", kind: "not-applied", state: [report("r4", { after: undefined })] },
  ];
  expect(stateLines(comment(outcomes))).toEqual([
    "r3: state before and after: no difference in BGP",
    "r3: witness w1 before and after: 1 difference",
    "r3: witness w1: lost: BGP session 192.0.2.1: established -> idle",
    "r3: state before and after the batch wait: 1 difference",
    "r3: state after the batch wait: lost: BGP session 192.0.2.2: established -> idle",
    "r1, r2: state before and after: no difference in BGP",
    "r1, r2: state: not compared: OSPF (refused)",
  ]);
});

test("a comment that is cut keeps the loss of its last device", () => {
  const outcomes = Array.from({ length: 300 }, (_, at) =>
    applied(`r${at}`, report(`r${at}`, change(`peer${at}`, at === 299 ? "loss" : "expected"))),
  );
  expect(comment(outcomes, 4000)).toMatch(/r299: state: lost: BGP session peer299[^]*more lines/u);
});

test("a name from a device stays text", () => {
  const text = comment([applied("r1", report("r1", change("<b>x</b>\n# [a](b)", "loss")))]);
  expect(text).toContain("- r1: state: lost: BGP session `<b>x</b>\\n#` `[a](b):` established -> idle\n");
});
