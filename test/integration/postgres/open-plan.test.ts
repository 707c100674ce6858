import { spawnSync } from "node:child_process";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { builtProgram } from "../../support/built-program.ts";
import { mtuOn, mtuService, startSite } from "../../support/pipeline-site.ts";
import { lacksPostgres, sql, startPostgres } from "../../support/postgres/server.ts";

it.skipIf(lacksPostgres)("a plan that waits during tenure store move is applied after it", async () => {
  const [postgres, site] = await Promise.all([startPostgres(), startSite({ engine: "temporal" })]);
  onTestFinished(() => site.stop().finally(() => postgres.close()));
  const url = await postgres.createDatabase();
  const [device] = await site.imported(["r1"]);
  const plan = await site.put(mtuService({ name: "uplink", definition: "mtu", mtu: 9000, targets: ["r1"] }));

  await site.worker().shutDown();
  await writeFile(join(site.folder, "config.yaml"), JSON.stringify({ postgres: { url } }));
  const env = { ...process.env, TENURE_HOME: site.folder };
  const moved = spawnSync(process.execPath, [builtProgram("worker/move-store.ts")], { env, encoding: "utf8" });
  expect(moved.status, moved.stderr).toBe(0);
  await site.restart();

  expect(await site.apply(plan)).toMatchObject({ state: "applied" });
  expect(await site.importOf("r1")).toMatchObject([{ kind: "unchanged" }]);
  expect(mtuOn(device)).toBe("9000");
  const outcomes = `SELECT FROM tenure_chunks WHERE path LIKE 'journal/%' AND position('"applied"' IN bytes) > 0`;
  expect(await sql(url, outcomes)).not.toEqual([]);
});
