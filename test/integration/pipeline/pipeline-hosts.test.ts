/** Goal files of hosts on the whole pipeline, from the command line: compared, approved by digest, fetched to the last byte. */
import { mkdtemp, readFile, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import { compileSite } from "../../../hosts/compile-site.ts";
import { type Site, startSite } from "../../support/pipeline-site.ts";
import { valueOf } from "../../support/results.ts";
import { type CliOutcome, runInProcess } from "../../support/run-cli.ts";
import { type Site as SiteModel, changed } from "../../support/site-lab.ts";

let site: Site;
let folder: string;
beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), "tenure-hosts-"));
  site = await startSite({ engine: "temporal", config: { approval: { author: "may-not-approve" } } });
});
afterAll(async () => {
  await site.stop();
  await rm(folder, { recursive: true, force: true });
});

const as = (actor: string, ...args: readonly string[]): Promise<CliOutcome> =>
  runInProcess(args, { TENURE_HOME: site.folder, TENURE_ACTOR: actor });

const goalOf = (change: (site: SiteModel) => void): string => valueOf(compileSite(changed(change))).text;
const first = goalOf(() => undefined);
const otherPort = goalOf(({ services }) => (services.services[0]!.command = ["/usr/local/bin/webd", "--port", "443"]));
const otherUser = goalOf(({ services }) => (services.services[0]!.runs_as = "web"));

async function put(host: string, goal: string): Promise<PlanSummary> {
  const file = join(folder, "goal.json");
  await writeFile(file, goal);
  const { code, out, err } = await as("alice", "site", "put", host, file, "--json");
  expect({ code, err }).toEqual({ code: 0, err: "" });
  return JSON.parse(out) as PlanSummary;
}

const approve = (actor: string, { plan, digest }: PlanSummary): Promise<CliOutcome> =>
  as(actor, "plan", "approve", plan, "--digest", digest);

test("a host may fetch what was approved for it, and nothing before", async () => {
  expect((await as("bob", "site", "list")).out).toBe("no host has a goal file yet\n");
  const plan = await put("studio", first);
  expect(plan).toMatchObject({ direction: "export", state: "waiting", waitsFor: "1 approval" });
  expect(await as("studio", "site", "export", "studio")).toMatchObject({ code: 1, out: "" });
  expect((await approve("alice", plan)).err).toContain("another person must approve it");
  expect(await approve("bob", plan)).toMatchObject({ code: 0 });

  expect(await as("studio", "site", "export", "studio")).toMatchObject({ code: 0, out: first });
  const copy = join(folder, "copy.json");
  expect(await as("studio", "site", "export", "studio", "--out", copy)).toMatchObject({ code: 0, out: "" });
  expect(await readFile(copy, "utf8")).toBe(first);
  expect((await as("bob", "site", "list")).out).toMatch(
    new RegExp(`^studio +[0-9a-f]{64} .* exported by plan ${plan.plan}$`, "m"),
  );
  // The same trail as any plan has.
  expect((await site.plan(plan.plan)).approvals).toMatchObject([
    { kind: "refusal", actor: "alice" },
    { kind: "approval", actor: "bob" },
  ]);
  expect(await put("studio", first)).toMatchObject({ state: "applied", operations: 0 });
});

test("a plan says what differs from the exported file, and is stale once that is another one", async () => {
  expect(await approve("bob", await put("desk", first))).toMatchObject({ code: 0 });
  const [port, user] = [await put("desk", otherPort), await put("desk", otherUser)];
  const shown = (await as("bob", "plan", "show", port.plan)).out;
  expect(shown).toMatch(/Replaces goal file [0-9a-f]{64} of host desk/u);
  expect(shown).toContain(
    '~ /domains/supervision/entries/service/net.harbour.web/command ["/usr/local/bin/webd","--port","8080"] -> ["/usr/local/bin/webd","--port","443"]',
  );
  const saved = join(folder, "desk.plan");
  expect(await as("bob", "plan", "show", port.plan, "--out", saved)).toMatchObject({ code: 0 });
  expect((await runInProcess(["plan", "show", saved], { TENURE_HOME: "/nonexistent" })).out).toContain("--port");

  // Waiting plans and exported files outlive the worker.
  await site.worker().kill();
  await site.restart();
  expect(await approve("bob", port)).toMatchObject({ code: 0 });
  expect(await approve("bob", user)).toMatchObject({ code: 4 });
  expect(await site.plan(user.plan)).toMatchObject({
    state: "stale",
    reason: expect.stringContaining(`exported by plan ${port.plan}`) as string,
  });
  expect((await as("desk", "site", "export", "desk")).out).toBe(otherPort);
});

test("what is no goal file is refused, and nothing is stored", async () => {
  const file = join(folder, "edited.json");
  await writeFile(file, `${first}\n`);
  const plans = await site.api.get<readonly PlanSummary[]>("/plans");
  const { code, out, err } = await as("alice", "site", "put", "studio", file);
  expect({ code, out }).toEqual({ code: 1, out: "" });
  expect(err).toContain("site-goal");
  expect((await as("alice", "site", "put", "Studio!", file)).err).toContain("a host's name");
  expect(await site.api.get("/plans")).toHaveLength(plans.length);
});
