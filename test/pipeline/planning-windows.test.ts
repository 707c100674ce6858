/** The window of a request, for the plans that do not change the configuration of a device for good. */
import { afterAll, beforeAll, expect, test } from "vitest";
import { compileSite } from "../../hosts/compile-site.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { startCalendarSite, weekly } from "../support/calendar-site.ts";
import { commandLine } from "../support/cli/lab.ts";
import { LOGIN } from "../support/pipeline-site.ts";
import { valueOf } from "../support/results.ts";
import { changed } from "../support/site-lab.ts";

let site, cli;
beforeAll(async () => {
  site = await startCalendarSite();
  cli = commandLine(site);
});
afterAll(() => site.stop());

const GOAL = valueOf(compileSite(changed(() => undefined))).text;
const night = (day) => ({ at: `2030-01-${day}T22:00:00.000Z`, until: `2030-01-${day}T23:00:00.000Z` });
const flagsFor = (day) => `--at 2030-01-${day}T22:00 --until 23:00`;

/** `isDone` says whether the plan has had its effect. */
async function expectAppliedOnlyAt(day, { plan, digest, requestedWindow }, isDone) {
  expect(requestedWindow).toEqual(night(day));
  expect(await cli.ok(`approve ${plan} --digest ${digest}`)).toContain("is scheduled");
  await site.moveTo(`2030-01-${day}T21:50Z`);
  expect(await isDone()).toBe(false);
  await site.moveTo(night(day).at);
  await site.planWhen(plan, ({ state }) => state === "applied");
  expect(await isDone()).toBe(true);
}

test("a device test waits for its window", async () => {
  const config = startingConfig("ios-15", "sw1");
  const shell = await ShellSimulator.start({ platform: "ios", release: "ios-15", config, user: LOGIN });
  site.atEnd(() => shell.stop());
  await cli.add("sw1", shell.port, { username: LOGIN.name, password: LOGIN.password });
  const { plans } = await cli.plan(`device test sw* ${flagsFor("02")}`);
  await expectAppliedOnlyAt("02", plans[0], async () => (await cli.plan("device show sw1")).coveredBy === "sw1");
});

test("the goal file of a host waits for its window, which a refresh keeps or moves", async () => {
  const first = await cli.plan(`site put studio @ ${flagsFor("03")}`, GOAL);
  const kept = await cli.plan(`plan refresh ${first.plan}`);
  expect(kept.requestedWindow).toEqual(night("03"));
  const moved = await cli.plan(`plan refresh ${kept.plan} --at 2030-01-04T22:00`);
  await expectAppliedOnlyAt("04", moved, async () => (await cli.tenure("site export studio")).code === 0);
});

test("the removal of a calendar waits for its window, and a removal without a plan takes none", async () => {
  await site.imported(["r1"]);
  await site.putCalendar("r1", weekly("thu"));
  const plan = await cli.plan(`definition remove calendar.r1 ${flagsFor("05")}`);
  await expectAppliedOnlyAt("05", plan, async () => (await cli.plan("definition list")).length === 0);
  const refused = await cli.tenure("definition remove mtu --at +1h");
  expect(refused).toMatchObject({ code: 2, text: expect.stringContaining("mtu is removed without a plan") });
});
