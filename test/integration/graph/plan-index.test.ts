/** Random plans under a clock that jumps. Every lookup must equal a scan of what was written. */
import { expect, onTestFinished, test } from "vitest";
import { PlanState } from "../../../contract/plan-state.ts";
import { restoreBackup } from "../../../graph/backup/restore-backup.ts";
import { mayChange } from "../../../graph/journal/plan-transitions.ts";
import { openStore } from "../../../graph/store.ts";
import { dayStart } from "../../support/graph-aged-store.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { RandomPlans } from "../../support/random-plans.ts";
import { realFiles } from "../../../graph/disk/files.ts";

/** Enough to disorder the times. After larger steps back, a prune keeps more. */
const JITTER_MS = 500;

test("the plan index equals a scan after writes, a restart, a rebuild, a prune and a restore", async () => {
  const plans = new RandomPlans();
  let day = 0;
  const clock = () => new Date(dayStart(day).getTime() + plans.random(JITTER_MS));
  const dataFolder = testFolder();
  let store = await openStore({ dataFolder, clock });
  onTestFinished(() => store.close());
  const writeAndCompare = async () => {
    await plans.compare(store);
    await plans.write(store, 25);
    await plans.compare(store);
  };
  await plans.create(store, PlanState.withdrawn);
  await writeAndCompare();

  await store.close();
  store = await openStore({ dataFolder, clock });
  await writeAndCompare();
  await store.rebuild();
  await writeAndCompare();

  day = 200;
  await store.prune({ before: dayStart(100), actor: "ann", key: "prune" });
  plans.written = plans.written.filter(({ state }) => mayChange(state));
  await writeAndCompare();
  expect((await store.verify()).findings).toEqual([]);

  const from = testFolder();
  await store.backup(from);
  await store.close();
  const restored = testFolder();
  await restoreBackup({ from, dataFolder: restored, files: realFiles, clock });
  store = await openStore({ dataFolder: restored, clock });
  await writeAndCompare();
});
