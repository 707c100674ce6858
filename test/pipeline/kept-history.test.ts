/** A prune keeps the revisions from which unfinished changes are planned later. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { mtuOn, startSite } from "../support/pipeline-site.ts";
import { DirectoryLab, ruled } from "../support/directory-lab.ts";
import { CONFIRM, ETH0, UNDRAIN, drain, mtu, portOf, procedureLab } from "../support/procedure-lab.ts";

let site, lab, cli;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  lab = procedureLab(site);
  cli = new DirectoryLab(site, "late");
});
afterAll(() => site.stop());

const prune = (...flags) => cli.tenure(0, "history", "prune", "--before", "+30s", "--yes", ...flags);
const keptFor = async (...flags) => JSON.parse(await prune("--json", ...flags)).keptFor?.map(({ plan }) => plan);

test("a running procedure undrains after a prune, and a stopped one goes back", async () => {
  const [first, second] = await site.imported(["r1", "r2"]);
  const running = await lab.untilPause({ steps: [drain("r1"), CONFIRM, UNDRAIN] });
  const stopped = await lab.untilPause({ steps: [drain("r2"), mtu("r2"), CONFIRM, UNDRAIN] });
  await lab.cancel(stopped);
  expect(await keptFor("--preview")).toEqual([running.plan, stopped.plan]);
  expect(await prune()).toContain(`plan ${running.plan} is unfinished, so revision`);
  expect([(await lab.resume(running)).state, portOf(first)]).toEqual(["applied", "- -"]);

  expect(await keptFor()).toEqual([stopped.plan]);
  const refresh = await cli.plan("plan", "refresh", stopped.plan);
  await site.approve(refresh);
  await lab.paused(refresh);
  expect(await keptFor()).toEqual([stopped.plan, refresh.plan]);
  await lab.cancel(refresh);
  await lab.resume(stopped, { back: true });
  expect([portOf(second), await keptFor("--preview")]).toEqual(["- -", undefined]);
});

test("a stopped procedure keeps nothing once its refresh is applied", async () => {
  await site.imported(["r3"]);
  const stopped = await lab.untilPause({ steps: [drain("r3"), mtu("r3"), CONFIRM, UNDRAIN] });
  await lab.cancel(stopped);
  const refresh = await cli.plan("plan", "refresh", stopped.plan);
  await site.approve(refresh);
  await lab.resume(await lab.paused(refresh));
  expect([(await site.plan(stopped.plan)).state, await keptFor("--preview")]).toEqual(["partial", undefined]);
});

test("a late device catches up after a prune", async () => {
  const [, late] = await site.imported(["e1", "e2"]);
  await cli.write("one.yaml", ...ruled("mtu-e", ["e1", "e2"], [{ path: `${ETH0}/mtu`, value: 9000 }]));
  await late.setNetwork("unreachable");
  const { plan, digest } = await cli.plan("service", "put", cli.path, "--policy", "per-device");
  await site.api.post(`/plans/${plan}/approve`, { digest });
  await site.planWhen(plan, ({ state }) => state === "partial");
  expect(await keptFor()).toEqual([plan]);
  await late.setNetwork("reachable");
  await cli.tenure(3, "drift", "e2");
  await site.planWhen(plan, ({ state }) => state === "applied");
  expect(mtuOn(late)).toBe("9000");
  expect(await prune()).toMatch(/revisions, \d+ bytes/u);
});
