/** Discovery as a workflow. */
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { leafConfiguration, leafModules } from "../../bench/fleet/junos-leaf.ts";
import { StoredDocuments } from "../../services/discovery/stored-documents.ts";
import { commandLine } from "../support/cli/lab.ts";
import { eventually } from "../support/eventually.ts";
import { type Site, startSite } from "../support/pipeline-site.ts";

let site: Site;
beforeAll(async () => {
  site = await startSite();
  await site.imported(["leaf1", "leaf2"], { modules: await leafModules(), initialConfigXml: leafConfiguration(1, 3) });
});
afterAll(() => site.stop());

test("a run shows its step, and ends with the digests of the findings that a direct request gives", async () => {
  let release;
  const held = new Promise<[]>((resolve) => (release = resolve));
  const trials = vi.spyOn(StoredDocuments.prototype, "trialsOn").mockResolvedValueOnce([]).mockReturnValueOnce(held);
  onTestFinished(() => trials.mockRestore());
  const started = await site.api.post("/discoveries", { devices: ["leaf*"] });
  await eventually("the second device", () => trials.mock.calls.length === 2 || undefined);
  expect(await site.api.get(`/runs/${started.run}`)).toMatchObject({
    kind: "running",
    progress: { done: 1, total: 2, step: "leaf2: measuring the share" },
  });
  release([]);
  const { outcomes } = await site.run(started);
  expect(outcomes).toMatchObject([{ findings: expect.stringMatching(/^[0-9a-f]{64}$/u) }, {}]);
  expect(await site.api.get(`/discoveries/${outcomes[1].findings}`)).toEqual(
    await site.api.get("/devices/leaf2/discovery"),
  );
});

test("no other document is given as findings", async () => {
  const { moduleSet } = await site.show("leaf1");
  for (const digest of [moduleSet, "0".repeat(64), "x"])
    expect(await site.refusal(site.api.get(`/discoveries/${digest}`))).toMatchObject({ code: "unknown-document" });
});

test("the share is the same after an adoption", async () => {
  const cli = commandLine(site);
  const folder = `${site.folder}/services`;
  const [before] = JSON.parse(await cli.ok(`discover leaf1 --out ${folder} --json`)).shares;
  expect(before).toMatchObject({ inFiles: before.values, rest: [] });
  await cli.apply(`service put ${folder} --adopt`);
  const [after] = JSON.parse(await cli.ok("discover leaf1 --json")).shares;
  expect(after).toEqual({ ...before, inFiles: 0, owned: before.values });
});
