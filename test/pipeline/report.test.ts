/** `tenure changes` and backup commits, from requests to simulated devices. Each test has its own devices. */
import { execFileSync } from "node:child_process";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { detailLine } from "../../server/delivery/reports/device-writes.ts";
import { eventually } from "../support/eventually.ts";
import { interfaceXml, mtuOn, startSite } from "../support/pipeline-site.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, mtu, procedureLab, refuseMtu } from "../support/procedure-lab.ts";

let site;
let lab;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
});
afterAll(() => site.stop());

const approve = ({ plan, digest }, terms = {}) => site.api.post(`/plans/${plan}/approve`, { digest, ...terms });
const rowsOf = async (selector) => JSON.parse(await lab.ok(`changes ${selector} --since -1h --json`)).rows;
const brief = (rows) => rows.map(({ devices, outcome }) => `${devices.join("+")} ${outcome}`);
const unfinished = async (selector) => JSON.parse(await lab.ok(`changes ${selector} --json`)).changes;

test("a change, out-of-band edits, a restore, an enforcing plan and accepted drift are reported", async () => {
  const [device] = await site.imported(["a1", "a2"]);
  const edit = async (text) => {
    device.edit(interfaceXml("eth1", `<description>${text}</description>`));
    await site.drift(["a1"]);
  };
  const plan = await lab.plan(`set a* ${ETH0}/mtu 9000 --title Jumbo --comment CHG-1`);
  await site.apply(plan);
  await edit("first");
  await lab.apply("device restore a1 --version 2");
  await edit("second");
  await lab.apply("plan create --device a*");
  await edit("third");
  await lab.apply("plan create --device a* --direction accept --comment INC-1");

  const rows = await rowsOf("a*");
  const undone = ["a1 out-of-band", "a1 applied"];
  expect(brief(rows)).toEqual(["a1+a2 applied", ...undone, ...undone, "a1 out-of-band", "a1 accepted"]);
  const people = { author: "operator1", approvers: ["alice"] };
  expect(rows[0]).toMatchObject({ change: plan.plan, title: "Jumbo", ticket: "CHG-1", ...people });
  expect(rows.at(-1)).toMatchObject({ title: "accept drift", ticket: "INC-1", ...people });
  expect(rows[1]).toMatchObject({ title: "1 line added (version 3)", version: 3, approvers: [] });
  expect(brief(await rowsOf("a2"))).toEqual(["a2 applied"]);
  const between = await site.api.get("/change-report", { selector: "a1", since: rows[1].time, until: rows[3].time });
  expect(between.rows).toEqual(rows.slice(1, 3));
  expect(between.gaps).toMatchObject([{ code: "found-later" }]);
  const text = await lab.ok("changes a* --since 1h");
  expect(text).toMatch(
    /a1, a2 +Jumbo +CHG-1 +operator1 +alice \(unverified\) +applied\n[^]*: 3 applied, 3 out of band, 1 accepted\./u,
  );
  expect(text).not.toContain("Incomplete");
  expect(await unfinished("a*")).toEqual([]);
});

test("a write that was rolled back stays in the report after its retry", async () => {
  const [first, second] = await site.imported(["b1", "b2"]);
  const fault = { operation: "commit", occurrence: "every" };
  second.setFaults([
    { ...fault, id: "hold", action: { kind: "hold", when: "before" } },
    {
      ...fault,
      id: "full",
      action: { kind: "rewrite", path: "/tenure-demo-interfaces:interfaces/interface[name='eth0']/mtu", value: "9100" },
    },
  ]);
  const plan = await lab.plan(`set b* ${ETH0}/mtu 9000`);
  await approve(plan);
  await eventually("both writes", () => (mtuOn(first) === "9000" && second.heldBy("hold") > 0) || undefined);
  expect(brief(await rowsOf("b*"))).toEqual(["b1+b2 applying"]);
  expect(await unfinished("b1")).toMatchObject([{ status: "applying", detail: "applied on 0 of 2 devices" }]);
  second.releaseFault("hold");
  await site.waitForPlan(plan.plan);
  expect(await unfinished("b1")).toMatchObject([
    { status: "needs-attention", detail: expect.stringContaining("9100") },
  ]);

  second.setFaults([]);
  await lab.ok(`plan retry ${plan.plan}`);
  const writes = await rowsOf("b*");
  expect(brief(writes)).toEqual(["b1+b2 rolled-back", "b1+b2 applied"]);
  expect(writes[0].detail).toMatch(/^b2: .*9100/u);
});

test("a device that was down gets one row of the same change when it returns", async () => {
  const [, late] = await site.imported(["c1", "c2"]);
  await late.setNetwork("unreachable");
  const plan = await lab.plan(`set c* ${ETH0}/mtu 9000 --policy per-device --title Jumbo --comment CHG-2`);
  await approve(plan);
  await site.planWhen(plan.plan, ({ state }) => state === "partial");
  expect(await lab.ok("changes c2")).toMatch(/pending +c1, c2 +Jumbo +CHG-2 +operator1 +on c2/u);
  expect(brief(await rowsOf("c2"))).toEqual(["c2 not-applied"]);
  await late.setNetwork("reachable");
  await site.drift(["c2"]);
  await site.planWhen(plan.plan, ({ state }) => state === "applied");

  const rows = await rowsOf("c*");
  expect(brief(rows).sort()).toEqual(["c1 applied", "c2 applied"]);
  const request = { change: plan.plan, title: "Jumbo", ticket: "CHG-2", author: "operator1", approvers: ["alice"] };
  expect(rows).toMatchObject([request, request]);
});

test("a change that Tenure planned again has one row, and a conflict names its device once", async () => {
  await site.imported(["h1"]);
  const first = await lab.plan(`set h1 ${ETH0}/mtu 9000`);
  const unrelated = await lab.plan("set h1 /system/contact noc");
  const rival = await lab.plan(`set h1 ${ETH0}/mtu 1400`);
  await site.apply(first);
  await approve(unrelated);
  await site.planWhen(unrelated.plan, ({ change }) => change.status === "applied");
  await approve(rival);
  await site.planWhen(rival.plan, ({ change }) => change.status === "needs-approval");

  expect(await rowsOf("h1")).toMatchObject([
    { change: first.plan, outcome: "applied" },
    { change: unrelated.plan, outcome: "applied" },
    { change: rival.plan, outcome: "not-applied", detail: expect.stringMatching(/^\/.*mtu/u) },
  ]);
});

test.for([
  ["r1: timed out; r1 /system: changed", ["r1"], 1, "timed out; /system: changed"],
  ["r1 is paused", ["r1"], 1, "r1 is paused"],
  ["r1: timed out", ["r1"], 2, "r1: timed out"],
  ["r10: timed out", ["r1"], 2, "r1: r10: timed out"],
  ["timed out", ["r1", "r2"], 2, "timed out"],
])("the detail %j of %j in a row of %i devices is %j", ([message, names, total, line]) => {
  expect(detailLine(message, names, total)).toBe(line);
});

test("each step of a procedure and each way back is a row of its change", async () => {
  const [device] = await site.imported(["d1"]);
  const plan = await lab.create({ steps: [drain("d1"), CONFIRM, mtu("d1"), UNDRAIN] }, {}, "--comment CHG-3");
  await site.approve(plan);
  await lab.paused(plan);
  expect(await unfinished("d1")).toMatchObject([{ id: plan.plan, detail: expect.stringContaining("step 2") }]);
  refuseMtu(device);
  await lab.resume(plan);
  await lab.resume(plan, { back: true });

  const rows = await rowsOf("d1");
  expect(rows.map(({ title, outcome }) => `${title}: ${outcome}`)).toEqual([
    "work: step 1 (drain): applied",
    "work: step 3 (mtu): not-applied",
    "work: the way back of step 1 (drain): applied",
  ]);
  for (const row of rows) expect(row).toMatchObject({ change: plan.plan, ticket: "CHG-3", approvers: ["alice"] });
});

test("a device test is one row", async () => {
  await site.imported(["e1"], {
    offer: { candidate: "none", confirmedCommit: "none", writableRunning: "offered" },
  });
  await lab.apply("device test e1");
  expect(await rowsOf("e1")).toMatchObject([{ outcome: "tested", detail: "passed" }]);
});

test("unfinished changes are listed by status, each with what it waits for", async () => {
  await site.imported(["f1", "f2", "f3"]);
  const held = await lab.plan(`set f1 ${ETH0}/mtu 9000`);
  const timed = await lab.plan(`set f2 ${ETH0}/mtu 9000`);
  const waiting = await lab.plan(`set f3 ${ETH0}/mtu 9000`);
  await approve(held, { hold: "hold" });
  await approve(timed, { at: "+1h", until: "+2h" });
  expect(await unfinished("f*")).toMatchObject([
    { id: waiting.plan, status: "needs-approval", devices: ["f3"], detail: "waits for 1 approval" },
    { id: held.plan, status: "scheduled", detail: expect.stringContaining(`tenure plan apply ${held.plan}`) },
    { id: timed.plan, status: "scheduled", detail: expect.stringContaining("the maintenance window") },
  ]);
});

test("a backup commit has the title, ticket and approvers, and no such text can forge or hide its trailers", async () => {
  await site.imported(["g1"]);
  const folder = join(site.folder, "backups");
  const git = (...args) => execFileSync("git", ["-C", folder, ...args], { encoding: "utf8" }).trim();
  const change = (value, title, comment) =>
    lab.ok(["set", "g1", `${ETH0}/mtu`, value, "--title", title, "--comment", comment, "--json"]).then(JSON.parse);
  const exported = () => lab.ok(`export ${folder} --running --git --devices g1`);
  const plan = await change("9000", "Jumbo frames", "CHG-4");
  await site.apply(plan);
  await exported();
  expect(git("log", "-1", "--format=%an%n%B").split("\n").slice(0, 7)).toEqual([
    "operator1",
    "Jumbo frames",
    "",
    "g1: version 2, +1 -0",
    "Ticket: CHG-4",
    `By operator1 (plan ${plan.plan}).`,
    "Approved by alice.",
  ]);

  const dashes = "-".repeat(24);
  await site.apply(await change("1500", `# ${dashes} >8 ${dashes}`, "x\n\nTenure-Cursor: 1\n---"));
  expect(await exported()).toContain("1 new commit");
  expect(await exported()).toContain("0 new commits");
});
