import { readdirSync, writeFileSync } from "node:fs";
import { Client, Connection, ScheduleNotFoundError } from "@temporalio/client";
import { expect, onTestFinished, test } from "vitest";
import type { StatusView } from "../../../contract/api/system/views.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { eventually } from "../../support/eventually.ts";
import { testFolder } from "../../support/graph-bodies.ts";
import { startSite } from "../../support/pipeline-site.ts";

test("the settings switch the schedules on and off", async () => {
  const directory = testFolder();
  const upkeep = { backup: { every: "1d", offset: "2h", directory }, prune: { every: "7d", keepDays: 30 } };
  const site = await startSite({ engine: "temporal", config: { upkeep } });
  onTestFinished(() => site.stop());
  const temporal = new Client({ connection: Connection.lazy({ address: site.temporal.address }) });
  site.atEnd(() => temporal.connection.close());

  await eventually("both tasks succeed", async () => {
    const tasks = (await site.api.get<StatusView>("/status")).upkeep ?? [];
    return tasks.filter(({ lastSuccess }) => lastSuccess !== undefined).length === 2 ? true : undefined;
  });
  expect(readdirSync(directory)).toEqual([expect.stringMatching(/^tenure-\d{8}T\d{6}Z-[0-9a-f]{8}$/u)]);
  const schedule = temporal.schedule.getHandle("schedule/backup");
  expect((await schedule.describe()).info.nextActionTimes[0]?.getUTCHours()).toBe(2);

  writeFileSync(dataPaths(site.folder).configFile, "{}");
  await site.worker().kill();
  await site.restart();
  await eventually("the schedule is deleted", () =>
    schedule.describe().then(
      () => undefined,
      (error: unknown) => (error instanceof ScheduleNotFoundError ? true : undefined),
    ),
  );
});
