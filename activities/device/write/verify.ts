/** Verification always uses a new login: ACL, AAA and SSH changes spare the session that made them. */
import { Context } from "@temporalio/activity";
import type { AdoptedDocument } from "../../../contract/documents.ts";
import type { DeviceFacts } from "../../../contract/transaction-record.ts";
import { isWithin } from "../../../model/path.ts";
import {
  adoptedLines,
  keptDefaults,
  touchedMismatches,
  verificationFailure,
  verifyExpected,
} from "../../../plan/apply/verify-change.ts";
import { operationPath } from "../../../plan/operation.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { isProviderError } from "../../../providers/error.ts";
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { contradictedSecrets } from "./contradicted-secrets.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { StepError, failureKind, isServerOutage } from "./step-error.ts";
import { StoppedDaemonsError, readAfterWrite } from "./stopped-daemons.ts";
import { type WriteSession, isRunningLockRefused, withReadSession, withWriteSession } from "./write-session.ts";

const SHOWN_LINES = 8;
const LOGIN_ATTEMPTS = 3;
const LOGIN_PAUSE_MS = 1_000;

/** Verifies a prepared device. Of a verified one, checks that it still accepts a login and holds the change. */
export async function verifyDevice(attempt: DeviceAttempt): Promise<void> {
  const { state, commitClass, pendingBlocksLock } = attempt.progress;
  const probes = commitClass === "two-phase" && pendingBlocksLock === undefined;
  const read = async (session: WriteSession): Promise<Snapshot> => {
    if (probes) await attempt.report({ pendingBlocksLock: await isRunningLockRefused(session) });
    return readAfterWrite(session);
  };
  const running = await withWriteSession(attempt, read, "next").catch((error: unknown) => {
    throw loginFailure(attempt, error);
  });
  if (state === "sent") return verifyRead(attempt, running, "later");
  const mismatches = touchedMismatches(attempt.base, running);
  if (mismatches.length > 0) throw new StepError("failed", verificationFailure(attempt.base, mismatches, running.tree));
}

/** Verifies from a second login while the session that wrote stays open. */
export async function verifyBeside(session: WriteSession): Promise<void> {
  const { attempt } = session;
  await verifyRead(attempt, await readFromNewLogin(attempt), "at-once");
}

export async function readFromNewLogin(attempt: DeviceAttempt): Promise<Snapshot> {
  for (let count = 1; ; count += 1) {
    try {
      return await withReadSession(attempt, readAfterWrite, "next");
    } catch (error) {
      if (count === LOGIN_ATTEMPTS || failureKind(error) === "failed") throw loginFailure(attempt, error);
      await Context.current().sleep(LOGIN_PAUSE_MS);
    }
  }
}

function loginFailure(attempt: DeviceAttempt, error: unknown): Error {
  if (isServerOutage(error) || error instanceof StoppedDaemonsError) return error;
  // The credentials worked before the change, so the provider's advice to correct them does not apply.
  const cause = attempt.describe(isProviderError(error) ? error.message : error);
  const next = attempt.approved.section.credentials?.after;
  const login = next === undefined ? "a new login" : `a new login with the next credentials ${next}`;
  return new StepError(
    failureKind(error),
    `verification from ${login} failed; the change may block management access: ${cause}`,
  );
}

/** Stores the first read after the write. Whatever it shows at our paths is ours to undo, even an unexpected value. */
export async function firstReadFacts(attempt: DeviceAttempt, running: Snapshot): Promise<Partial<DeviceFacts>> {
  const seen = await attempt.keep(running);
  const created = new Set(attempt.base.operations.filter(({ op }) => op === "create").map(operationPath));
  return { seen, written: seen, madeUnmanaged: running.unmanaged.filter((path) => isWithin(path, created)) };
}

/** One lost request must not hide the failed verification: the undo in the open session may still reach the server. */
async function reportWrongFirstRead(attempt: DeviceAttempt, running: Snapshot): Promise<void> {
  try {
    await attempt.report(await firstReadFacts(attempt, running));
  } catch (error) {
    if (!isServerOutage(error)) throw error;
  }
}

/** A comparison accepts any text for a secret that was just written. */
async function secretFailure(attempt: DeviceAttempt, running: Snapshot): Promise<string | undefined> {
  const lines = (await contradictedSecrets(attempt, running)).map((line) => JSON.stringify(line));
  if (lines.length === 0) return undefined;
  return `verification failed, the device shows other settings than were sent in ${namesText(lines, SHOWN_LINES)}`;
}

/** `later`: the read did not follow the write at once, so an unexpected value in it may be somebody else's. */
export async function verifyRead(attempt: DeviceAttempt, running: Snapshot, when: "at-once" | "later"): Promise<void> {
  const { base, device, progress, services } = attempt;
  const { mismatches, adopted: items } = verifyExpected(base, running);
  const failure =
    mismatches.length > 0 ? verificationFailure(base, mismatches, running.tree) : await secretFailure(attempt, running);
  if (failure !== undefined) {
    attempt.note({ failedVerification: true });
    if (when === "at-once") await reportWrongFirstRead(attempt, running);
    else await attempt.report({ seen: await attempt.keep(running) });
    throw new StepError("failed", failure);
  }
  const ours = await firstReadFacts(attempt, running);
  const lines = adoptedLines(base, running).map((line) => JSON.stringify(line));
  if (lines.length > 0)
    attempt.warn(`the device added lines, which are adopted with the change: ${namesText(lines, SHOWN_LINES)}`);
  const kept = keptDefaults(base, running);
  if (kept.length > 0)
    attempt.warn(`the device still shows deleted nodes, with their default values: ${namesText(kept, SHOWN_LINES)}`);
  const document: AdoptedDocument = { format: "tenure-adopted/1", device: device.id, items };
  const adopted = items.length === 0 ? {} : { adopted: await services.documents.put(canonicalText(document)) };
  const state = progress.commitClass === "direct" ? "confirmed" : "verified";
  await attempt.report({ state, commit: "effective", ...ours, ...adopted });
}
