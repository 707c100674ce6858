/** Journals the final outcome of a device. */
import type { ShownDocument } from "../../../contract/documents.ts";
import { cutOutcomes } from "../../../contract/temporal/cut-outcomes.ts";
import type { ContactFailure } from "../../../contract/failure.ts";
import type { DeviceOutcomeKind } from "../../../contract/plan-state.ts";
import type { DeviceFacts } from "../../../contract/transaction-record.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { shownLines } from "../../../plan/apply/cli/shown-lines.ts";
import { differencesLine, differencesOf } from "../../../plan/apply/differences.ts";
import { lostInRollback } from "../../../plan/apply/verify-change.ts";
import type { Operation } from "../../../plan/operation.ts";
import { owedByUndo, owedByWrite, undoRows } from "./cli-journal.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";

export interface Ending {
  readonly kind: DeviceOutcomeKind;
  /** Sentences of the message. */
  readonly says?: readonly (string | undefined)[];
  readonly running?: Snapshot;
  readonly differences?: readonly Operation[];
  readonly failureType?: ContactFailure | undefined;
}

const FACTS: Readonly<Record<DeviceOutcomeKind, Partial<DeviceFacts>>> = {
  applied: { state: "confirmed" },
  "not-applied": { state: "undone" },
  "rolled-back": { state: "undone" },
  compensated: { state: "undone" },
  "compensation-refused": { blocked: "conflict" },
  unknown: { blocked: "conflict" },
};

export async function finish(
  attempt: DeviceAttempt,
  { kind, says = [], running, differences = [], failureType }: Ending,
): Promise<void> {
  const { id: device, name } = attempt.device;
  const facts: Partial<DeviceFacts> = { blocked: "no", ...FACTS[kind] };
  const repair = `tenure plan create --device ${name} --direction enforce`;
  const quarantined = `Writes to ${name} are refused. Inspect it with: tenure drift ${name}; then run: tenure device resolve ${name}; to repair it: ${repair}`;
  // The differences are probably a colleague's, so overwriting them is not the first advice.
  const review = `To review the difference, then revert or accept it, run: tenure drift ${name}`;
  const drifted = kind !== "applied" && differences.length > 0 ? review : undefined;
  const message = [...says, facts.blocked === "conflict" ? quarantined : drifted].filter(Boolean).join(". ");
  if (kind === "rolled-back" && running !== undefined) await warnOfLostChanges(attempt, running);
  await warnOfOwedRefresh(attempt, kind);
  const observation = running === undefined ? attempt.progress.seen : await attempt.keep(running);
  const [outcome] = cutOutcomes([
    {
      device,
      kind,
      message: message === "" ? undefined : message,
      observation,
      differences: differencesOf(differences, running?.tree),
    },
  ]);
  const undo = await undoRows(attempt);
  const shown = running && kind !== "applied" ? await keepShown(attempt, running) : undefined;
  const details = {
    ...(undo.length > 0 && { undo }),
    ...(shown !== undefined && { shown }),
    ...(failureType && { failureType }),
  };
  await attempt.report({ ...facts, ...(outcome && { outcome: { ...outcome, ...details } }) });
}

/** Stores the lines by which a CLI device failed verification. After any other failure, the write may be incomplete. */
async function keepShown(attempt: DeviceAttempt, running: Snapshot): Promise<string | undefined> {
  const { base, device, progress, services } = attempt;
  if (base.section.cli === undefined || progress.failedVerification !== true) return undefined;
  const tree = await attempt.observed(progress.written ?? progress.seen);
  const shown = tree && shownLines(base, { tree, basicMode: running.basicMode }, running);
  if (shown === undefined) return undefined;
  const { moduleSet } = base.section;
  const document: ShownDocument = {
    format: "tenure-shown/1",
    device: device.id,
    name: device.name,
    moduleSet,
    ...shown,
  };
  return services.documents.put(canonicalText(document));
}

/** Keeps a read of a device whose commit is pending: a rollback also undoes what others changed meanwhile. */
export async function keepPending(attempt: DeviceAttempt, running: Snapshot): Promise<void> {
  const seen = await attempt.keep(running);
  if (seen !== attempt.progress.seen) await attempt.report({ seen, commit: "effective" });
}

/** No read shows that a session ended between the last line and its soft refresh. */
async function warnOfOwedRefresh(attempt: DeviceAttempt, kind: DeviceOutcomeKind): Promise<void> {
  const owed = await (kind === "applied" ? owedByWrite(attempt) : owedByUndo(attempt));
  if (owed.length > 0)
    attempt.warn(
      `the routing policy may not be in effect. Run on the device, in configuration mode: ${owed.join("; ")}`,
    );
}

async function warnOfLostChanges(attempt: DeviceAttempt, running: Snapshot): Promise<void> {
  const seen = await attempt.observed(attempt.progress.seen);
  const lost = seen === undefined ? [] : lostInRollback(attempt.base, seen, running);
  if (lost.length > 0)
    attempt.warn(`the rollback also undid values that the plan did not set: ${differencesLine(lost, seen)}`);
}
