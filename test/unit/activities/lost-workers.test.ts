import { type Context, asyncLocalStorage } from "@temporalio/activity";
import { expect, test } from "vitest";
import { limitingLostWorkers } from "../../../activities/lost-workers.ts";

test("case 378: three lost workers end a step, and failed attempts do not count", async () => {
  const info = { attempt: 0, heartbeatDetails: undefined as unknown };
  const context = { info, heartbeat: (details: unknown) => (info.heartbeatDetails = details) };
  const step = limitingLostWorkers("compiling", () => Promise.reject(new Error("no database")));
  const afterLosing = (lost: number): Promise<unknown> => {
    info.attempt += lost + 1;
    return asyncLocalStorage.run(context as unknown as Context, () => step(undefined));
  };
  for (const lost of [0, 0, 1, 0, 0, 1, 0]) await expect(afterLosing(lost)).rejects.toThrow("no database");
  await expect(afterLosing(1)).rejects.toThrow("stopped or hung 3 times while it was compiling");
});
