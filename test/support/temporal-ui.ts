/** Reads a workflow as Temporal's UI does. */
import type { WorkflowHandle } from "@temporalio/client";
import { defaultPayloadConverter } from "@temporalio/common";
import { eventually } from "./eventually.ts";

export interface TimelineRow {
  readonly kind: "activity" | "timer";
  readonly summary: string | undefined;
  failure?: string;
}

export async function detailsOf(handle: WorkflowHandle): Promise<string> {
  const metadata = await handle.query<{ readonly currentDetails?: string }>("__temporal_workflow_metadata");
  return metadata.currentDetails ?? "";
}

export function detailsWith(handle: WorkflowHandle, ...texts: readonly string[]): Promise<string> {
  return eventually(`details with ${texts.join(" and ")}`, async () => {
    const details = await detailsOf(handle);
    return texts.every((text) => details.includes(text)) ? details : undefined;
  });
}

export async function timelineOf(handle: WorkflowHandle): Promise<readonly TimelineRow[]> {
  const rows = new Map<string, TimelineRow>();
  for (const event of (await handle.fetchHistory()).events ?? []) {
    const payload = event.userMetadata?.summary;
    const summary = payload ? defaultPayloadConverter.fromPayload<string>(payload) : undefined;
    if (event.timerStartedEventAttributes) rows.set(String(event.eventId), { kind: "timer", summary });
    if (event.activityTaskScheduledEventAttributes) rows.set(String(event.eventId), { kind: "activity", summary });
    const failed = event.activityTaskFailedEventAttributes;
    if (failed) rows.get(String(failed.scheduledEventId))!.failure = failed.failure!.message!;
  }
  return [...rows.values()];
}
