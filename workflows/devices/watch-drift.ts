/** One round of a drift watch, started by its Temporal Schedule or by notifications from devices. Reads only. */
import { upsertSearchAttributes, workflowInfo } from "@temporalio/workflow";
import type { WatchDriftInput } from "../../contract/workflows/drift-watch.ts";
import type { DriftOutcome, ListedOutcomes } from "../../contract/workflows/observation.ts";
import { watchControl } from "../activity-proxies.ts";
import { keywordList } from "../keyword-list.ts";
import { readEach } from "../read/read-devices.ts";

export async function watchDrift(input: WatchDriftInput): Promise<ListedOutcomes<DriftOutcome>> {
  const devices = "watch" in input ? await watchControl.watchedDevices(input) : input.devices;
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["checking drift"] });
  const submission = workflowInfo().firstExecutionRunId;
  return { outcomes: await readEach({ kind: "drift", submission, actor: "drift watch", isWatch: true }, devices) };
}
