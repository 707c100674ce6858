/** `tenure admin policy reload`, on a server that started without a policy file. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { mtuOn, mtuPath, startSite, writesTo } from "../support/pipeline-site.ts";
import { addUsers } from "../support/site-users.ts";

test("a reload puts a valid policy into effect for open and new plans, and an invalid one changes nothing", async () => {
  const site = await startSite({ skipsPauses: true });
  onTestFinished(() => site.stop());
  const [r1, r2] = await site.imported(["r1", "r2"]);
  const as = await addUsers(site, {
    admin1: ["admin"],
    author: ["operator"],
    first: ["approver"],
    second: ["approver"],
  });
  const json = async (user, line) => (await as(user, `${line} --json`)).json();
  const approve = (user, { plan, digest }, more = "") => as(user, `plan approve ${plan} --digest ${digest}${more}`);
  const writePolicy = (rules) =>
    writeFileSync(join(site.folder, "approvals.yaml"), `kind: approval-policy\nname: two\nrules: [${rules}]\n`);
  const changes = () => json("admin1", "audit --action policy.change");

  const waiting = await json("author", `set r1 ${mtuPath()} 1400`);
  const held = await json("author", `set r2 ${mtuPath()} 1400`);
  await approve("first", held, " --hold");
  const before = await json("admin1", "admin policy reload");
  expect(before).toMatchObject({ isChanged: false, stalePlans: [] });

  const config = join(site.folder, "config.yaml");
  const settings = JSON.parse(readFileSync(config, "utf8"));
  writeFileSync(config, JSON.stringify({ ...settings, approval: { policy: "approvals.yaml" } }));
  writePolicy("{ aprovals: 2 }");
  const refusal = await as("admin1", "admin policy reload");
  expect([refusal.code, refusal.text]).toEqual([
    1,
    expect.stringMatching(/approvals\.yaml:3[^]*aprovals[^]*unchanged/u),
  ]);
  expect([(await site.plan(waiting.plan)).staleBecause, await changes()]).toEqual([undefined, []]);

  writePolicy("{ approvals: 2 }, { devices: [tier=core], approvals: 3 }");
  expect(await json("author", "admin policy reload")).toMatchObject({ code: "forbidden" });
  const after = await json("admin1", "admin policy reload");
  expect(after).toMatchObject({ policy: "two", isChanged: true });
  expect(after.stalePlans.sort()).toEqual([waiting.plan, held.plan].sort());
  expect(await changes()).toMatchObject([
    { actor: "admin1", subject: after.digest, detail: `changed: approval; previous digest ${before.digest}` },
  ]);
  expect((await as("author", "device set r1 --label tier=core")).text).toContain("the approval policy uses it");

  await as("author", `plan apply ${held.plan}`);
  expect([(await site.waitForPlan(held.plan)).state, writesTo(r2)]).toEqual(["stale", []]);
  const again = await json("author", `plan refresh ${waiting.plan}`);
  await approve("first", again);
  expect(mtuOn(r1)).toBeUndefined();
  await approve("second", again);
  expect(mtuOn(r1)).toBe("1400");

  await site.worker().shutDown();
  await site.restart();
  expect(await changes()).toHaveLength(1);
});
