/** Runs an import, a drift check, a state read or planning on each device of a list. */
import {
  ParentClosePolicy,
  continueAsNew,
  defineQuery,
  executeChild,
  getCurrentDetails,
  setCurrentDetails,
  setHandler,
} from "@temporalio/workflow";
import { type List, isStored } from "../../contract/list.ts";
import { DEVICES_READ_QUERY, type DevicesRead } from "../../contract/workflows/read-progress.ts";
import { workflowId } from "../../contract/workflows.ts";
import type { ReadDevicesInput, ReadJob, ReadResult, ReadResults } from "../../contract/workflows/fleet.ts";
import { enableBatching, isWorthMerging, withBatching } from "../fleet/batching.ts";
import { PAGE_TASK_TIMEOUT, appendAll, readPage, workOnPage } from "../fleet/pages.ts";
import { DEVICE_WINDOW, inWindows } from "../in-windows.ts";
import { checkDevice } from "./check-device.ts";
import { deviceState } from "./device-state.ts";
import { importDevice } from "./import-device.ts";
import { planDevice } from "./plan-device.ts";
import { hasPatch } from "../patches.ts";

/** A plain Temporal client passes device ids inline, and gets this many results inline. */
const MAX_INLINE_RESULTS = 500;

/** Results are in the order of the devices. A long list is handed to a child workflow. */
export function readEach<Job extends ReadJob>(job: Job, list: List<string>): Promise<List<ReadResults[Job["kind"]]>>;
export async function readEach(job: ReadJob, list: List<string>): Promise<List<ReadResult>> {
  const devices = isStored(list) ? list : [...new Set(list)];
  if (isStored(devices) || (devices.length > MAX_INLINE_RESULTS && hasPatch("paged-reads")))
    return executeChild(readDevices, {
      args: [{ job, devices, results: [] }],
      workflowId: workflowId.readDevices(job.kind, job.kind === "plan" ? job.plan : job.submission),
      parentClosePolicy: ParentClosePolicy.REQUEST_CANCEL,
      workflowTaskTimeout: PAGE_TASK_TIMEOUT,
      staticSummary: `read ${String(devices.length)} devices`,
    });
  const read = (): Promise<List<ReadResult>> =>
    inWindows(devices, DEVICE_WINDOW, reader({ job, devices, results: [] }));
  return job.kind === "plan" && isWorthMerging(devices.length) ? withBatching(read) : read();
}

export async function readDevices(input: ReadDevicesInput): Promise<List<ReadResult>> {
  const page = await readPage(input.devices, input.results.length);
  enableBatching();
  const results = await appendAll(input.results, await workOnPage(page, reader(input)));
  if (page.length === 0 || results.length >= input.devices.length) return results;
  return continueAsNew<typeof readDevices>({ ...input, results });
}

function reader({ job, devices, results }: ReadDevicesInput): (device: string) => Promise<ReadResult> {
  // A plan's workflow keeps its title while it reads.
  const details = getCurrentDetails();
  let done = results.length;
  setHandler(defineQuery<DevicesRead>(DEVICES_READ_QUERY), () => ({ done, total: devices.length }));
  return async (device) => {
    const result = await readDevice(job, device);
    done += 1;
    setCurrentDetails(`${details}\n\nDevices read: ${String(done)} of ${String(devices.length)}`.trimStart());
    return result;
  };
}

function readDevice(job: ReadJob, device: string): Promise<ReadResult> {
  switch (job.kind) {
    case "import":
      return importDevice(job, device);
    case "drift":
      return checkDevice(job, device);
    case "state":
      return deviceState(job, device);
    case "plan":
      return planDevice(job, device);
  }
}
