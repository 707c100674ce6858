/** Drift: the meaningful difference between the goal and what the device shows. Reads only. */
import { upsertSearchAttributes } from "@temporalio/workflow";
import type { CheckDriftInput, DriftOutcome, ListedOutcomes } from "../../contract/workflows/observation.ts";
import { keywordList } from "../keyword-list.ts";
import { readEach } from "../read/read-devices.ts";

export async function checkDrift({ devices, ...job }: CheckDriftInput): Promise<ListedOutcomes<DriftOutcome>> {
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["checking drift"] });
  return { outcomes: await readEach({ ...job, kind: "drift" }, devices) };
}
