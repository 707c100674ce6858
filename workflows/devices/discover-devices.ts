/** Discovery: finds the service documents for the desired configuration of each device. No device is contacted. */
import { continueAsNew, proxyActivities, setCurrentDetails, upsertSearchAttributes } from "@temporalio/workflow";
import type {
  DiscoverDevicesInput,
  DiscoveryActivities,
  DiscoveryOutcome,
} from "../../contract/workflows/discovery.ts";
import type { ListedOutcomes } from "../../contract/workflows/observation.ts";
import { control } from "../activity-proxies.ts";
import { isHistoryLong } from "../fleet/history-limit.ts";
import { keywordList } from "../keyword-list.ts";

/** The work grows with the device, so in practice only the heartbeat limits it. */
const server = proxyActivities<DiscoveryActivities>({ ...control, startToCloseTimeout: "1 day" });

/** One device at a time, because the server does the work on one thread. */
export async function discoverDevices(input: DiscoverDevicesInput): Promise<ListedOutcomes<DiscoveryOutcome>> {
  const { devices } = input;
  upsertSearchAttributes({ TenureDevice: keywordList(devices), TenurePhase: ["discovering"] });
  let { outcomes } = input;
  while (outcomes.length < devices.length) {
    if (isHistoryLong()) return continueAsNew<typeof discoverDevices>({ ...input, outcomes });
    outcomes = await server.discoverNext({ ...input, outcomes });
    setCurrentDetails(`Devices discovered: ${String(outcomes.length)} of ${String(devices.length)}`);
  }
  return { outcomes };
}
