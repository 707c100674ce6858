/** Runs the examples of the guides against the simulator. */
import { readFileSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { followPage } from "../../support/examples/follow.ts";
import { followHint } from "../../support/examples/follow-hint.ts";
import { hintsIn } from "../../support/examples/hints.ts";
import { startLab } from "../../support/examples/lab.ts";

const guides = readdirSync(join(packageRoot, "docs", "guides")).map((name) => `docs/guides/${name}`);
const withLab = ["README.md", "docs/concepts.md", ...guides].filter((page) =>
  readFileSync(join(packageRoot, page), "utf8").includes("<!-- lab: "),
);

test.each(withLab)(
  "the examples of %s print what the page shows, and each hint in their output works",
  (page) => followPage(join(packageRoot, page)),
  600_000,
);

test("a hint that does not work is reported, and one that works changes nothing", async () => {
  const lab = await startLab("--devices 2");
  const { out } = await lab.run(`set -e
    tenure inventory load lab.csv && tenure import --all
    tenure user add admin1 --role admin
    tenure user add author1 --role operator
    tenure token create --user author1 | tail -1 | tenure login
    tenure set ams-sw1 /system/config/hostname sw1`);
  const [approval, plan] = /tenure approve (\S+) --digest \w+/u.exec(out)!;
  const problemsOf = async (line: string) => (await followHint(lab, hintsIn(line)[0])).join();

  for (const [line, problem] of [
    [`To approve: ${approval}`, "needs the role approver"],
    [`Or ask an admin to run: tenure approve ${plan} --digest ${"0".repeat(64)}`, "the plan's digest is"],
    [`Or ask nobody1 to run: ${approval}`, "nobody is nobody1"],
    [`try: tenure plan retry ${plan}`, "waiting"],
    ["try: tenure device list shows the names", "too many arguments"],
    ["try: tenure drift ams-sw9", "no device ams-sw9"],
    ["try: tenure device remove ams-sw1", "needs the role admin"],
    ["try: tenure service show NAME --nonsense", "unknown option"],
  ])
    expect(await problemsOf(line), line).toContain(problem);
  for (const line of [
    `To approve, ask admin1 to run: ${approval}`,
    `try: tenure plan cancel ${plan}`,
    "try: tenure set ams-sw1 /system/config/hostname sw2",
  ])
    expect(await problemsOf(line), line).toBe("");
  const { changes } = JSON.parse((await lab.run("tenure changes --json")).out);
  expect(changes).toMatchObject([{ id: plan, status: "needs-approval" }]);
});
