import { z } from "zod";
import { errorBody, runningShape } from "../common.ts";
import { type RunKind, runResults } from "../devices/run-results.ts";
import type { Output } from "../schema.ts";

const running = z.object({ ...runningShape, run: z.string() }).meta({ id: "RunningRun" });
const failed = z.object({ kind: z.literal("failed"), run: z.string(), error: errorBody }).meta({ id: "FailedRun" });
const completed = z.object({ kind: z.literal("completed"), run: z.string() });

export function runView<Result extends z.ZodType>(result: Result) {
  return z.discriminatedUnion("kind", [running, completed.extend({ result }), failed]);
}
export type RunView<Result> =
  Output<typeof running | typeof failed> | (Output<typeof completed> & { readonly result: Result });

/** Without `runKind`, a generated client could not tell an import from a drift check if every device failed. */
function completedRun<Kind extends RunKind>(kind: Kind, id: string) {
  return completed.extend({ runKind: z.literal(kind), result: runResults[kind] }).meta({ id });
}

export const deviceRun = z
  .union([
    running,
    failed,
    completedRun("device", "CompletedContact"),
    completedRun("inventory", "CompletedInventory"),
    completedRun("probe", "CompletedProbe"),
    completedRun("import", "CompletedImport"),
    completedRun("discovery", "CompletedDiscovery"),
    completedRun("pull", "CompletedPull"),
    completedRun("drift", "CompletedDriftCheck"),
    completedRun("state", "CompletedStateRead"),
    completedRun("exec", "CompletedExec"),
  ])
  .meta({ id: "Run" });
export type DeviceRun = Output<typeof deviceRun>;
