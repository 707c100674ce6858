import type { GraphStore } from "../../../graph/store.ts";
import type { FleetCheck } from "./check-fleet.ts";
import type { ComplianceChecks } from "./compliance-checks.ts";
import { ViolationLog } from "./violation-log.ts";
import type { Tasks } from "../../base/tasks.ts";

interface WatchOptions {
  readonly store: GraphStore;
  readonly checks: ComplianceChecks;
  readonly tasks: Tasks;
}

/** Announces new violations until the returned function is called. */
export function watchCompliance({ store, checks, tasks }: WatchOptions): () => Promise<void> {
  let log: ViolationLog | undefined;
  let announced: FleetCheck | undefined;
  const task = tasks.start("compliance", async () => {
    if (!store.graph.isAvailable()) return;
    log ??= await ViolationLog.open(store);
    const check = await checks.current();
    if (check !== announced) await log.announce(check);
    announced = check;
  });
  return async () => {
    checks.close();
    await task.stop();
    await log?.close();
  };
}
