/** The change report over stored records: its gaps, its files, bad input and its cost. No device or workflow runs. */
import { parse } from "csv-parse/sync";
import { expect, test, vi } from "vitest";
import { StoreError } from "../../../graph/store-error.ts";
import { planContents } from "../../../server/base/stored/stored-plan.ts";
import { importDevice, putPlan } from "../../support/api-lab.ts";
import { openTestApi } from "../../support/api-server.ts";

const R1 = { id: "d-aaaaaar1", name: "r1" };
const HOUR = 3_600_000;
const ago = (hours) => new Date(Date.now() - hours * HOUR).toISOString();

async function open(options = {}) {
  const api = await openTestApi(options);
  const { store } = api;
  await putPlan(store, { id: "p-model", device: R1, moduleSet: await importDevice(store, R1), state: "withdrawn" });
  const model = (await store.plan("p-model")).plan;
  const outcome = (plan, kind, transaction = plan) =>
    store.recordOutcome({
      plan,
      transaction,
      device: R1.id,
      outcome: { kind, differences: [] },
      key: `${transaction}/${kind}`,
    });
  const written = async (plan, request = {}, kind = "applied") => {
    const stored = await planContents(store, model);
    const contents = await store.documents.put(JSON.stringify({ ...stored, ...request }));
    await store.putPlan({ plan: { ...model, plan, contents, direction: "change", author: "ci" }, state: "applying" });
    await outcome(plan, kind);
    await store.recordPlanState({ plan, state: kind === "applied" ? "applied" : "partial" });
  };
  const version = async (hours, more = {}) => {
    const content = await store.documents.put(`version of ${hours}`);
    const read = { device: R1.id, name: "r1", source: "drift-check", author: { kind: "unknown" }, profile: "p" };
    return store.running.versions.append({ ...read, content, time: ago(hours), ...more });
  };
  const report = async (query = "since=-1h") => (await api.get(`/v1/change-report?${query}`)).body;
  const gaps = async (query) => (await report(query)).gaps.map(({ code }) => code);
  return { api, store, outcome, written, version, report, gaps };
}

test("recovery corrects an unknown result in place, and a retry is another write", async () => {
  const { written, outcome, report } = await open();
  await written("p-1", {}, "unknown");
  const [unknown] = (await report()).rows;
  expect(unknown.outcome).toBe("unknown");
  await outcome("p-1", "compensation-refused");
  expect((await report()).rows).toEqual([{ ...unknown, outcome: "undo-failed" }]);
  await outcome("p-1", "compensated");
  await outcome("p-1", "applied", `p-1/retry-a/${R1.id}`);
  expect((await report()).rows).toMatchObject([{ time: unknown.time, outcome: "rolled-back" }, { outcome: "applied" }]);
});

test("a pull request's change names its author and title, also in versions that an earlier release stored", async () => {
  const { api, written, version, report } = await open();
  const pullRequest = { number: 7, url: "https://git.example.net/pulls/7", title: "Add VLAN 40", author: "user1" };
  await written("p-1", { submission: { kind: "put", commit: { link: { id: "c0ffee", pullRequest }, authors: [] } } });
  await version(0, { author: { kind: "plan", plan: "p-1", user: "ci" } });
  expect((await report()).rows).toMatchObject([
    { author: "user1", title: "Add VLAN 40", pullRequest: pullRequest.url },
  ]);
  expect((await api.cli("history", "r1")).out).toContain("user1 via ci (plan p-1)");
  const [{ latest }] = (await api.get("/v1/running/devices")).body;
  expect(latest).toMatchObject({ author: { user: "ci", requestedBy: "user1" }, request: { title: "Add VLAN 40" } });
});

test("text from users and devices stays text in every form, and times are in the team's zone", async () => {
  const { api, written, version } = await open({ timeZone: "Asia/Kolkata" });
  const title = '=HYPERLINK("x")<script>';
  const comment = "@SUM(1)\n\u001b[2J</td>";
  await written("p-1", { options: { title, comment } });
  await version(0.5);
  await version(0, { author: { kind: "device", user: "+cmd<img src=x>" } });
  const printed = async (as) => (await api.cli("changes", "--since", "-1h", "--as", as)).out;

  const sheet = await printed("csv");
  expect(parse(sheet, { columns: true })).toMatchObject([
    { title: `'${title}`, ticket: expect.stringMatching(/^'@SUM\(1\)\n/u), time: expect.stringContaining("UTC+5:30") },
    { author: "'+cmd<img src=x>", outcome: "out-of-band" },
  ]);
  const served = await api.get("/v1/change-report/file?since=-1h&as=html");
  for (const page of [await printed("html"), served.text]) {
    expect(page).toContain("&#60;script&#62;");
    expect(page).not.toMatch(/<script|<img|\[2J<\/td>/u);
  }
  expect(await printed("text")).toContain("@SUM(1)\\n\\u{1b}[2J");
  expect(parse((await api.get("/v1/change-report/file?since=-1h")).text)[1][2]).toBe(`'${title}`);
});

test("a prune, a loss and a limit are named in every form, but only if they concern the period", async () => {
  const { api, store, written, version, gaps } = await open();
  await written("p-1");
  await store.prune({ before: new Date("2999-01-01"), actor: "admin1", key: "k" });
  await store.losses.notice(["a backup was restored"]);
  await store.losses.update({ accepted: Date.now() });
  const { noticed } = store.losses.latest;
  await vi.waitUntil(() => Date.now() > noticed);
  await written("p-2");
  await written("p-3");
  await version(0);
  expect(await gaps("since=-1h&limit=1")).toEqual(["cut-off", "pruned", "data-lost"]);
  expect(await gaps(`since=${new Date(noticed + 1).toISOString()}&limit=2`)).toEqual([]);
  for (const as of ["text", "csv", "html"]) {
    const { out } = await api.cli("changes", "--since", "-1h", "--limit", "1", "--as", as);
    expect(out).toMatch(/incomplete/iu);
    expect(out).toMatch(/older rows are omitted[^]*history was pruned/u);
    expect(out.match(/p-\d/gu)).toContain("p-3");
    expect(out).not.toContain("p-2");
  }
});

test("a device whose out-of-band changes are not all known is named", async () => {
  const { api, store, version, report, gaps } = await open();
  expect(await gaps("since=-1h")).toEqual(["not-read"]);
  await version(50);
  await version(40, { since: ago(45), missed: 1 });
  const { time } = await version(30, { since: ago(35) });
  expect(await gaps("since=-20h")).toEqual(["not-read"]);
  expect(await gaps("since=-38h")).toEqual(["old-read"]);
  const recent = await report("since=-38h&until=-10h");
  expect([recent.gaps, recent.newestFirstRead, recent.oldestRead]).toEqual([[], undefined, { device: "r1", time }]);
  const { out } = await api.cli("changes", "--since", "-70h", "--until", "-60h");
  expect(out).toMatch(/no changes found[^]*known from its first read \(newest: r1, /u);
  expect(await gaps("since=-38h&until=-32h")).toEqual(["found-later"]);
  expect(await gaps("since=-42h&until=-10h")).toEqual(["reads-missed"]);
  await store.expireVersions(R1.id, Date.now() - 25 * HOUR);
  expect(await gaps("since=-38h&until=-10h")).toEqual(["versions-expired"]);
  vi.spyOn(store.running.versions, "versions").mockRejectedValue(new StoreError("document-damaged", "corrupt"));
  expect(await gaps("since=-38h")).toEqual(["versions-damaged"]);
});

test.each([
  ["--since soon", 2, "soon is not a time"],
  ["--since +1h", 2, "is not before now"],
  ["--since -1h --until -2h", 2, "the period is empty"],
  ["--as csv", 2, "--since -30d"],
  ["--until now", 2, "--since -30d"],
  ["--since 1h --as csv --json", 2, "either --json or --as csv"],
  ["--since 1h --limit 0", 2, "a number from 1"],
  ["r9 --since 1h", 1, "there is no device r9"],
  ["r9", 1, "there is no device r9"],
])("changes %s is refused", async (line, code, message) => {
  const { api } = await open();
  expect(await api.cli("changes", ...line.split(" "))).toMatchObject({ code, err: expect.stringContaining(message) });
});

test("plans that ended before the period are not read", async () => {
  const { api, store, written, report } = await open();
  for (const plan of ["p-1", "p-2", "p-3"]) await written(plan);
  const ended = Date.parse(store.journal.last.time);
  await vi.waitUntil(() => Date.now() > ended);
  await written("p-4");
  const reads = vi.spyOn(store, "outcomeHistory");
  expect((await report(`since=${new Date(ended + 1).toISOString()}`)).rows).toMatchObject([{ plan: "p-4" }]);
  expect((await api.get("/v1/changes")).body).toEqual({ changes: [] });
  expect(reads.mock.calls).toEqual([[["p-4"]]]);
});
