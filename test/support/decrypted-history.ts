/** Histories as they would be without the payload codec: for the replay test, and to search them for secrets. */
import type { temporal } from "@temporalio/proto";
import { ENCRYPTED, type PayloadCodec, verifiedFailure } from "../../runtime/temporal/payloads/payload-codec.ts";
import { type Place, place } from "../../runtime/temporal/payloads/places.ts";

type History = temporal.api.history.v1.IHistory;

/** Changes it in place. Throws if a payload stays encrypted. */
export function decryptedHistory(codec: PayloadCodec, workflowId: string, history: History): History {
  const places = placesIn(workflowId, history);
  const find = (decrypt) => {
    for (const at of places) {
      const found = decrypt(at);
      if (found !== undefined) return found.value;
    }
    return undefined;
  };
  const visit = (node): void => {
    for (const [name, value] of Object.entries(node)) {
      if (typeof value !== "object" || value === null || ArrayBuffer.isView(value)) continue;
      if (name === "memo") delete value.fields?.[ENCRYPTED];
      else if (name === "payloads" && value[0]?.metadata?.[ENCRYPTED] !== undefined) {
        node[name] = find((at) => codec.decrypt(at, value));
        if (node[name] === undefined) throw new Error(`a payload of ${workflowId} has an unknown place`);
      } else if (/[fF]ailure$/u.test(name))
        node[name] = verifiedFailure(value, (each) => find((at) => codec.decryptFailure(at, each)));
      else visit(value);
    }
  };
  visit(history);
  return history;
}

/** All values of the history as text, those of its payloads included. */
export function payloadText(history: History): string {
  const isBytes = (value) => ArrayBuffer.isView(value);
  const texts = (node) =>
    isBytes(node)
      ? [Buffer.from(node).toString()]
      : typeof node === "object"
        ? Object.values(node ?? {}).flatMap(texts)
        : [node];
  return texts(history).join("\n");
}

function placesIn(id: string, { events }: History): readonly Place[] {
  const started = events![0]!.workflowExecutionStartedEventAttributes!;
  const [runId, type] = [started.originalExecutionRunId, started.workflowType!.name];
  const own = [
    place.start(id, type),
    place.scheduledStart(id.replace(/-\d{4}-[^/]+Z$/u, ""), type),
    place.child(id, type, started.parentWorkflowExecution?.runId),
    place.continuation(id, type, started.continuedExecutionRunId),
    place.continuation(id, type, runId),
    place.result(id),
  ];
  return [...own, ...events!.flatMap((event) => placesOfEvent(id, runId, event))];
}

function placesOfEvent(id: string, runId, event: temporal.api.history.v1.IHistoryEvent): readonly Place[] {
  const activity = event.activityTaskScheduledEventAttributes;
  const child = event.startChildWorkflowExecutionInitiatedEventAttributes;
  const received = event.workflowExecutionSignaledEventAttributes;
  const sent = event.signalExternalWorkflowExecutionInitiatedEventAttributes;
  const update = event.workflowExecutionUpdateAcceptedEventAttributes?.acceptedRequest;
  if (activity) {
    const ids = { workflowId: id, runId, activityId: activity.activityId, activityType: activity.activityType!.name };
    return [place.activity(ids), place.activityResult(ids), place.heartbeat(ids)];
  }
  if (child) return [place.child(child.workflowId, child.workflowType!.name, runId), place.result(child.workflowId)];
  if (received) return ["", runId].map((run) => place.signal(id, received.signalName, run));
  if (sent) return [place.signal(sent.workflowExecution!.workflowId, sent.signalName, "")];
  if (!update) return [];
  return [place.update(id, update.input!.name, update.meta!.updateId), place.updateResult(id, update.meta!.updateId)];
}
