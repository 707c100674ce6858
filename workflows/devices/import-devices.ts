/** Import: the whole configuration of each device becomes its desired state, one revision a device. */
import { upsertSearchAttributes } from "@temporalio/workflow";
import type { ImportDevicesInput, ImportOutcome, ListedOutcomes } from "../../contract/workflows/observation.ts";
import { keywordList } from "../keyword-list.ts";
import { readEach } from "../read/read-devices.ts";

export async function importDevices({ devices, ...job }: ImportDevicesInput): Promise<ListedOutcomes<ImportOutcome>> {
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["importing"] });
  return { outcomes: await readEach({ ...job, kind: "import" }, devices) };
}
