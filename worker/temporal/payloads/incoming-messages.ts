/** Decrypts the start, signals, updates and queries of one run. What is not authentic never reaches workflow code. */
import { type Payload, defaultPayloadConverter } from "@temporalio/common";
import type { coresdk } from "@temporalio/proto";
import { BATCH_RESULTS_SIGNAL } from "../../../contract/activities/batch.ts";
import { Message } from "../../../contract/messages.ts";
import type { Undecodable } from "../../../contract/temporal/payload-converter.ts";
import { proofIn } from "../../../runtime/temporal/payloads/approval-proof.ts";
import { type PayloadCodec, epochMs } from "../../../runtime/temporal/payloads/payload-codec.ts";
import { place } from "../../../runtime/temporal/payloads/places.ts";
import type { UsedTickets } from "../../../runtime/temporal/payloads/start-tickets.ts";

export type Start = coresdk.workflow_activation.IInitializeWorkflow;
export type TaskTime = coresdk.workflow_activation.IWorkflowActivation["timestamp"];

/** The query with which Temporal's UI reads the current details. */
export const UI_QUERY = "__temporal_workflow_metadata";
/** No workflow has a handler of this name. A message cannot be dropped, because the SDK refuses a task without jobs. */
const IGNORED = "unauthenticated";
/** Each is recorded in the journal, which a stranger must not be able to fill. */
const RECORDED_REFUSALS = 10;
const SCHEDULED_TIME = /-\d{4}-\d\d-\d\dT[\d:.]+Z$/u;

const NOT_STARTED =
  "Tenure did not start this run. Use the Tenure CLI, console or API. If you did, correct the clock of the server or of Temporal";
const NO_PROOF =
  "the approval signal has no valid proof. Get a new signal from POST /v1/plans/PLAN/approval-signal, and send it unchanged";

/** Its decisions depend only on the history, so that a replay repeats them. */
export class IncomingMessages {
  readonly #codec: PayloadCodec;
  readonly #workflowId: string;
  readonly #runId: string;
  readonly #predatesKey: boolean;
  readonly #usedProofs = new Set<string>();
  #refusals = 0;

  constructor(codec: PayloadCodec, start: Start, runId: string) {
    this.#codec = codec;
    this.#workflowId = start.workflowId ?? "";
    this.#runId = runId;
    this.#predatesKey = codec.predatesKey(start.startTime);
  }

  decryptStart(start: Start, tickets: UsedTickets): void {
    // A reset repeats the steps of a run under a new id.
    const isReset = Boolean(start.originalExecutionRunId) && start.originalExecutionRunId !== this.#runId;
    start.arguments = (isReset ? undefined : this.#input(start, tickets)) ?? refusedInput(NOT_STARTED);
  }

  #input(start: Start, tickets: UsedTickets): Payload[] | undefined {
    const { workflowType: type, arguments: input, continuedFromExecutionRunId: earlier, parentWorkflowInfo } = start;
    const codec = this.#codec;
    const id = this.#workflowId;
    if (this.#predatesKey) return input ?? [];
    if (earlier) return codec.decrypt(place.continuation(id, type, earlier), input)?.value;
    if (parentWorkflowInfo) return codec.decrypt(place.child(id, type, parentWorkflowInfo.runId), input)?.value;
    const name = id.replace(SCHEDULED_TIME, "");
    const found = codec.decrypt(place.start(id, type), input) ?? codec.decrypt(place.scheduledStart(name, type), input);
    const run = { name, runId: this.#runId, startedAt: epochMs(start.startTime) };
    return found && tickets.admits(found.note, run) ? found.value : undefined;
  }

  decryptSignal(signal: coresdk.workflow_activation.ISignalWorkflow, time: TaskTime): void {
    const input = this.#signalInput(signal, time);
    signal.input = input ?? [];
    if (input === undefined) signal.signalName = IGNORED;
  }

  #signalInput(
    { signalName: name, input }: coresdk.workflow_activation.ISignalWorkflow,
    time: TaskTime,
  ): Payload[] | undefined {
    const codec = this.#codec;
    const id = this.#workflowId;
    const found =
      codec.decrypt(place.signal(id, name, ""), input) ?? codec.decrypt(place.signal(id, name, this.#runId), input);
    if (found !== undefined) return found.value;
    // An earlier release may have signalled results that no task has taken yet. Nothing sends them again.
    if (codec.predatesKey(time) || (this.#predatesKey && name === BATCH_RESULTS_SIGNAL)) return input ?? [];
    return name === Message.approve ? this.#approval(input ?? [], time) : undefined;
  }

  #approval(input: readonly Payload[], time: TaskTime): Payload[] | undefined {
    const proof = proofIn(this.#codec, this.#workflowId, input);
    if (proof !== undefined && epochMs(time) <= proof.expiresAt && !this.#usedProofs.has(proof.id)) {
      this.#usedProofs.add(proof.id);
      return [defaultPayloadConverter.toPayload(proof.approval)];
    }
    this.#refusals += 1;
    return this.#refusals <= RECORDED_REFUSALS ? refusedInput(NO_PROOF) : undefined;
  }

  decryptUpdate(update: coresdk.workflow_activation.IDoUpdate, time: TaskTime): void {
    if (this.#codec.predatesKey(time)) return;
    const found = this.#codec.decrypt(place.update(this.#workflowId, update.name, update.id), update.input);
    update.input = found?.value ?? [];
    if (found === undefined) update.name = IGNORED;
  }
}

/** No query of Tenure has arguments. The SDK fails the whole task for an unknown name with its own prefix. */
export function restrictQuery(query: coresdk.workflow_activation.IQueryWorkflow): void {
  query.arguments = [];
  if (query.queryType !== UI_QUERY && query.queryType?.startsWith("__temporal_") !== false) query.queryType = IGNORED;
}

function refusedInput(reason: string): Payload[] {
  return [defaultPayloadConverter.toPayload({ kind: "undecodable", encoding: IGNORED, reason } satisfies Undecodable)];
}
