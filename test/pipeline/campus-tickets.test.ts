/** Each ticket is loaded, approved and reverted through a server, without options, and judged by the device. */
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { RELEASES, platformOf } from "../../simulator/shell/releases.ts";
import { ShellSimulator } from "../../simulator/shell/shell-simulator.ts";
import { startingConfig } from "../../simulator/shell/starting-config.ts";
import { FURTHER_LINES, campusTickets } from "../support/cli/campus-tickets.ts";
import { difference } from "../support/cli/campus.ts";
import { commandLine, summary } from "../support/cli/lab.ts";
import { LOGIN, startSite } from "../support/pipeline-site.ts";
import { runCount, testSeed } from "../support/seed.ts";

let site, cli;
beforeAll(async () => {
  site = await startSite({ skipsPauses: true });
  cli = commandLine(site);
});
afterAll(() => site.stop());

function linesOf({ device }) {
  const open = [];
  return (device.fullText().match(/^ *[^\s!].*/gmu) ?? []).map((row) => {
    while (open.at(-1)?.search(/\S/u) >= row.search(/\S/u)) open.pop();
    open.push(row);
    return open.map((each) => each.trim()).join(" > ");
  });
}

function matching(line) {
  return expect.stringMatching(`^${line.replace(/[+.^]/gu, "\\$&").replaceAll("*", ".*")}$`);
}

/** The releases of a platform take turns, so each ticket runs on one of them, or on all with `--long`. */
function ticketsOf(release) {
  const platform = platformOf(release);
  const siblings = RELEASES.filter((each) => platformOf(each) === platform);
  const offset = testSeed() + siblings.indexOf(release);
  return campusTickets(platform).filter((_, index) => (index + offset) % runCount(siblings.length, 1) === 0);
}

describe.for(RELEASES)("%s", (release) => {
  const platform = platformOf(release);
  let shell;

  beforeAll(async () => {
    const config = startingConfig(release) + FURTHER_LINES[platform];
    shell = await ShellSimulator.start({ platform, release, config, user: LOGIN });
    site.atEnd(() => shell.stop());
    // `device test` would give the same permission, after it has waited for a timer.
    const options = "--provider cli --provider-option writeUntested=true";
    await cli.add(release, shell.port, { username: LOGIN.name, password: LOGIN.password }, options);
  });

  test.for(ticketsOf(release))("%s", async ([, text, expected]) => {
    const before = linesOf(shell);
    const plan = await cli.plan(`load ${release} @`, text);
    expect(summary(await site.apply(plan))).toMatch(/^applied/u);
    const changes = difference(before, linesOf(shell));
    expect(await cli.apply(`plan revert ${plan.plan}`)).toMatch(/^applied/u);
    expect(changes).toEqual(expect.arrayContaining(expected.map(matching)));
    expect(changes, changes.join("\n")).toHaveLength(expected.length);
    expect(difference(before, linesOf(shell))).toEqual([]);
  });
});
