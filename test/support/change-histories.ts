/** Runs of the workflow of a change, for the replay test. */
import { workflowId } from "../../contract/workflows.ts";
import { withClient } from "../../runtime/temporal/with-client.ts";
import { PATIENCE_MS, eventually } from "./eventually.ts";
import { codecOf } from "./keyed-client.ts";
import { startSite } from "./pipeline-site.ts";
import { ETH0, procedureLab } from "./procedure-lab.ts";

export async function withChangeRuns(use): Promise<void> {
  const site = await startSite({ engine: "temporal" });
  try {
    const [, late] = await site.imported(["r1", "r2"]);
    await late.setNetwork("unreachable");
    const { plan, digest } = await procedureLab(site).plan(`set r* ${ETH0}/mtu 9000 --policy per-device`);
    await site.api.post(`/plans/${plan}/approve`, { digest });
    const id = workflowId.deliverChange(plan);
    const record = async (client) => {
      const handle = client.workflow.getHandle(id);
      const hasFailed = async () =>
        (await handle.fetchHistory()).events.find((each) => each.activityTaskFailedEventAttributes);
      await eventually("a failed attempt", hasFailed);
      await late.setNetwork("reachable");
      await handle.result();
      await use(client, { "deliver-change-late-device": id }, codecOf(site.folder));
    };
    await withClient({ address: site.temporal.address }, record, PATIENCE_MS);
  } finally {
    await site.stop();
  }
}
