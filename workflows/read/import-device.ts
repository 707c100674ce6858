import { workflowInfo } from "@temporalio/workflow";
import type { ImportOutcome } from "../../contract/workflows/observation.ts";
import { graph, readFrom } from "../activity-proxies.ts";
import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import { failureText } from "../failure-text.ts";
import { recordReachable, recordUnreachable } from "../devices/record-reach.ts";
import { withLocks } from "../with-locks.ts";
import type { ImportJob } from "../../contract/workflows/fleet.ts";

/** One dead device neither blocks nor changes the others. */
export async function importDevice(input: ImportJob, device: string): Promise<ImportOutcome> {
  const request = {
    request: `import/${input.submission}/${device}`,
    keys: [`device/${device}`],
    workflowId: workflowInfo().workflowId,
    transaction: undefined,
    reads: device,
  };
  return withLocks(request, () => readAndRecord(input, device).catch((error: unknown) => failed(device, error))).catch(
    (error: unknown) => failed(device, error),
  );
}

async function readAndRecord(input: ImportJob, device: string): Promise<ImportOutcome> {
  const reference = await graph.deviceReference({ device });
  let observation: string;
  try {
    ({ observation } = await readFrom(`read ${reference.name}`, reference).observeDevice({
      device: reference,
      ...(input.mode === "preview" ? { preview: true } : {}),
    }));
  } catch (error) {
    const words = await recordUnreachable(device, error);
    if (input.mode === "record") await graph.recordFailedImport({ device, message: words.message });
    return { kind: "failed", device, code: words.type, message: words.message };
  }
  await recordReachable(device);
  const { submission, actor, mode, empty, desired } = input;
  return graph.importObservation({ submission, device, observation, actor, mode, empty, desired });
}

function failed(device: string, error: unknown): ImportOutcome {
  const words = failureText(error);
  return { kind: "failed", device, code: words.type, message: cutText(words.message, 300) };
}
