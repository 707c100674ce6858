/** The steps of docs/guides/backups.md on a real FRR router. */
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { FRR_RELEASES, startFrr } from "../support/cli/frr-releases.ts";
import { commandLine, lacksRouters } from "../support/cli/lab.ts";
import { startSite } from "../support/pipeline-site.ts";

const EDITS = ["ip prefix-list A seq 5 permit 10.1.0.0/16", "ip prefix-list B seq 5 permit 10.2.0.0/16"];
const PLANNED = "ip prefix-list C seq 5 permit 10.3.0.0/16";

test.skipIf(lacksRouters)("two manual edits and a plan give three commits, also with the router stopped", async () => {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(() => site.stop());
  const cli = commandLine(site);
  const router = await startFrr(FRR_RELEASES[0], "r1");
  site.atEnd(() => router.stop());
  await cli.add("r1", router.port, router.login);
  const folder = join(site.folder, "exported");
  const git = (...args: string[]) => execFileSync("git", ["-C", folder, ...args], { encoding: "utf8" }).trim();
  expect(await cli.ok(`export ${folder} --running --git`)).toContain("1 new commit");

  for (const line of EDITS) {
    await router.vtysh(`configure\n${line}`);
    expect((await cli.tenure("drift r1")).code).toBe(3);
  }
  expect(await cli.apply("load r1 @", PLANNED)).toBe("applied: r1 applied.");
  await router.stop();

  expect(await cli.ok(`export ${folder} --running --git`)).toContain("3 new commits");
  expect(git("log", "--reverse", "-3", "--format=%an: %s").split("\n")).toEqual([
    "unknown: r1: version 2, +1 -0",
    "unknown: r1: version 3, +1 -0",
    expect.stringMatching(/^operator1: (?!r1: version)/u),
  ]);
  const lines = [...EDITS, PLANNED];
  expect(git("log", "--reverse", "-3", "-p").match(/(?<=^\+)ip .*/gmu)).toEqual(lines);
  expect(await cli.ok("history r1")).toMatch(/^4 .*operator1 \(plan p-[^]*^3 [^]*^2 [^]*^1 /mu);
  expect(await cli.ok("show r1 --running")).toContain(lines.join("\n"));
  expect(readFileSync(join(folder, "r1.cfg"), "utf8")).toContain(lines.join("\n"));
  expect(await cli.ok("search 10.2.0.0/16 --running")).toContain("Found");
});
