import { cutText } from "../../contract/temporal/cut-outcomes.ts";
import type { StateJob } from "../../contract/workflows/fleet.ts";
import type { StateOutcome } from "../../contract/workflows/state.ts";
import { graph, readFrom } from "../activity-proxies.ts";
import { failureText } from "../failure-text.ts";

export async function deviceState({ query }: StateJob, device: string): Promise<StateOutcome> {
  try {
    const reference = await graph.deviceReference({ device });
    const state = await readFrom(`state of ${reference.name}`, reference).readDeviceState({ device: reference, query });
    return { kind: "read", device, state };
  } catch (error) {
    const { type, message } = failureText(error);
    return { kind: "failed", device, code: type, message: cutText(message, 400) };
  }
}
