/** A pull: finds the edits with which the files of a directory state desired state. No device is contacted. */
import { proxyActivities, upsertSearchAttributes } from "@temporalio/workflow";
import type { PullActivities, PullFilesInput, PullFilesResult } from "../../contract/workflows/pull.ts";
import { control } from "../activity-proxies.ts";

/** The work grows with the changed devices, so in practice only the heartbeat limits it. */
const server = proxyActivities<PullActivities>({ ...control, startToCloseTimeout: "1 day" });

export function pullFiles(input: PullFilesInput): Promise<PullFilesResult> {
  upsertSearchAttributes({ TenurePhase: ["discovering"] });
  return server.computePull(input);
}
