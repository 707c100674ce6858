import { type Context, asyncLocalStorage } from "@temporalio/activity";
import { expect, test } from "vitest";
import { limitingLostWorkers } from "../../../activities/lost-workers.ts";
import { confirmedActivities } from "../../../worker/standby/confirmed-activities.ts";

test.each(["step", "lease"])("case 378: three lost workers end a step; a failed %s does not count", async (part) => {
  const info = { attempt: 0, heartbeatDetails: undefined as unknown };
  const context = { info, heartbeat: (details: unknown) => (info.heartbeatDetails = details) };
  let failing = part;
  const run = (name: string) => () => (failing === name ? Promise.reject(new Error("no database")) : Promise.resolve());
  const { step } = confirmedActivities(
    { confirm: run("lease") },
    { step: limitingLostWorkers("compiling", run("step")) },
  );
  const afterLosing = (lost: number): Promise<unknown> => {
    info.attempt += lost + 1;
    return asyncLocalStorage.run(context as unknown as Context, () => step(undefined));
  };
  for (const lost of [0, 0, 1, 0, 0, 1, 0]) await expect(afterLosing(lost)).rejects.toThrow("no database");
  failing = "";
  await expect(afterLosing(0)).resolves.toBeUndefined();
  await expect(afterLosing(0)).rejects.toThrow("stopped or hung 3 times while it was compiling");
});
