/** Compares each device's running configuration with its desired configuration. Writes to no device. */
import { upsertSearchAttributes } from "@temporalio/workflow";
import type { CheckDriftInput, DriftOutcome, ListedOutcomes } from "../../contract/workflows/observation.ts";
import { keywordList } from "../keyword-list.ts";
import { readEach } from "../read/read-devices.ts";

export async function checkDrift({ devices, ...job }: CheckDriftInput): Promise<ListedOutcomes<DriftOutcome>> {
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["checking drift"] });
  return { outcomes: await readEach({ ...job, kind: "drift" }, devices) };
}
