/** The sizes of the workflow histories on a Temporal server. */
import { withClient } from "../../runtime/temporal/with-client.ts";

export interface HistorySize {
  readonly workflow: string;
  readonly events: number;
  readonly bytes: number;
}

/** Of each run whose workflow id has this text. A workflow that continues as new has several runs. */
export function historySizes(address: string, text: string): Promise<readonly HistorySize[]> {
  return withClient(
    { address },
    async ({ workflow }) => {
      const sizes: HistorySize[] = [];
      for await (const { workflowId, runId, type } of workflow.list()) {
        if (!workflowId.includes(text)) continue;
        const { historyLength, historySize } = await workflow.getHandle(workflowId, runId).describe();
        if (historySize === undefined) throw new Error(`Temporal reports no history size for ${workflowId}`);
        sizes.push({ workflow: type, events: historyLength, bytes: historySize });
      }
      return sizes;
    },
    300_000,
  );
}
