import { upsertSearchAttributes } from "@temporalio/workflow";
import type { ReadStateInput, ReadStateResult } from "../../contract/workflows/state.ts";
import { keywordList } from "../keyword-list.ts";
import { readEach } from "../read/read-devices.ts";

export async function readState({ devices, ...job }: ReadStateInput): Promise<ReadStateResult> {
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["reading state"] });
  return { query: job.query, outcomes: await readEach({ ...job, kind: "state" }, devices) };
}
