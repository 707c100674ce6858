/** Discovery as a workflow: its start, its step, its progress and its stored findings. */
import type { StartedRun } from "../../../contract/api/common.ts";
import type { DiscoveryRequest } from "../../../contract/api/services/requests.ts";
import type { DeviceDiscovery } from "../../../contract/api/services/views.ts";
import { workflowId } from "../../../contract/workflows.ts";
import type {
  DiscoverDevicesInput,
  DiscoveryActivities,
  DiscoveryOutcome,
} from "../../../contract/workflows/discovery.ts";
import { appendToList, loadPage, storeList } from "../../../graph/documents/stored-list.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { workingOn } from "../../../model/error-subject.ts";
import { newRunId } from "../../base/new-id.ts";
import { notFound } from "../../base/request-error.ts";
import { noteProgress } from "../../base/run-progress.ts";
import { findDocument } from "../../base/stored/find-document.ts";
import { checkDiscoveryQuery, deviceDiscovery } from "../../intent/services/discovery.ts";
import { findDevice, findDevices } from "../../inventory/devices/find-device.ts";
import { refuseWithoutSpace } from "../../inventory/disk/new-work.ts";
import type { RequestContext } from "../../inventory/request-context.ts";
import type { ServerContext } from "../../inventory/server-context.ts";

const FORMAT = "tenure-discovery/1";

/** Small devices share an activity, up to this number and this time. */
const BATCH = { devices: 100, ms: 5000 };

export async function startDiscovery(context: RequestContext, request: DiscoveryRequest): Promise<StartedRun> {
  const { store, temporal } = context;
  const { devices: names, ...query } = request;
  const ids = (await findDevices(store, names)).map(({ id }) => id);
  await checkDiscoveryQuery(store, query);
  const submission = newRunId("discovery");
  const run = workflowId.discoverDevices(submission);
  const input = { submission, devices: await storeList(store, ids), ...query, outcomes: [] };
  await temporal.start({ workflow: "discoverDevices", id: run, input, reuse: "once" });
  return { run };
}

export function discoverySteps(context: ServerContext): DiscoveryActivities {
  const { store } = context;
  return {
    async discoverNext(input) {
      refuseWithoutSpace(store);
      const from = input.outcomes.length;
      const end = performance.now() + BATCH.ms;
      const added: DiscoveryOutcome[] = [];
      for (const device of await loadPage(store, input.devices, { from, count: BATCH.devices })) {
        added.push(await discoverOne(context, input, device, from + added.length));
        if (performance.now() > end) break;
      }
      return appendToList(store, input.outcomes, added);
    },
  };
}

async function discoverOne(
  context: ServerContext,
  { submission, devices, kinds, definition }: DiscoverDevicesInput,
  device: string,
  done: number,
): Promise<DiscoveryOutcome> {
  const { store } = context;
  const { name } = await findDevice(store, device);
  const onStep = (step: string): void => {
    noteProgress(context, submission, { done, total: devices.length, step: `${name}: ${step}` });
  };
  const discovery = await workingOn({ devices: [name] }, () =>
    deviceDiscovery(context, device, { kinds, definition }, onStep),
  );
  // Not canonical, so that the reply has the same order of members as that of a direct request.
  return { device, findings: await store.documents.put(JSON.stringify({ format: FORMAT, discovery })) };
}

export async function storedDiscovery(store: GraphStore, digest: string): Promise<DeviceDiscovery> {
  const found = (await findDocument(store, FORMAT, digest)) as { readonly discovery: DeviceDiscovery } | undefined;
  if (found === undefined)
    throw notFound("unknown-document", `there are no findings ${digest}; a prune deletes them`, "tenure discover");
  return found.discovery;
}
