import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { realFiles } from "../../../graph/disk/files.ts";
import { openStore } from "../../../graph/store.ts";
import { dayStart, testClock } from "../../support/graph-aged-store.ts";
import { testFolder, wholeState } from "../../support/graph-bodies.ts";

/** That release gave plans, approvals and outcomes no record numbers. */
function withoutNumbers(state: string): unknown {
  return JSON.parse(state, (name, value) => (["record", "changed", "notAfter"].includes(name) ? undefined : value));
}

test("the snapshot, baselines and backup of a pruned 0.8.0 are verified and pruned again", async () => {
  const [folder, restored, clock] = [testFolder(), testFolder(), testClock()];
  execFileSync("tar", ["-xzf", join(import.meta.dirname, "files.tar.gz"), "-C", folder]);
  const expected = withoutNumbers(readFileSync(join(folder, "state.json"), "utf8"));
  clock.to(5);
  await restoreBackup({ from: join(folder, "backup"), dataFolder: restored, files: realFiles, clock: clock.now });
  for (const dataFolder of [join(folder, "data"), restored]) {
    const store = await openStore({ dataFolder, clock: clock.now });
    onTestFinished(() => store.close());
    expect((await store.verify()).findings).toEqual([]);
    if (dataFolder !== restored) await store.prune({ before: dayStart(5), actor: "ann", key: "again" });
    expect(withoutNumbers(await wholeState(store))).toEqual(expected);
  }
});
