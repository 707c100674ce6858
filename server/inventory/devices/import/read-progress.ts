import { workflowId } from "../../../../contract/workflows.ts";
import { DEVICES_READ_QUERY, type DevicesRead } from "../../../../contract/workflows/read-progress.ts";
import type { TemporalPort } from "../../../../runtime/temporal/temporal-port.ts";

/** Undefined unless the run or plan has enough devices for a child workflow to read them. */
export async function readProgress(temporal: TemporalPort, kind: string, id: string): Promise<DevicesRead | undefined> {
  const reply = await temporal.query({ id: workflowId.readDevices(kind, id), name: DEVICES_READ_QUERY });
  return reply as DevicesRead | undefined;
}
