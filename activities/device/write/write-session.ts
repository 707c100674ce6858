/** A login to a device of a transaction, and its datastore locks. */
import { type DeviceConnection, capabilityMissing } from "../../../providers/capability.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { canReadConfig } from "../../../providers/read.ts";
import { type DeviceWriter, type LockTarget, writerOf } from "../../../providers/write.ts";
import { withDevice, withOverrides } from "../device-session.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { asRefusal } from "./step-error.ts";
import { withRecordedLocks } from "./recorded-locks.ts";

export interface ReadSession {
  readonly attempt: DeviceAttempt;
  readonly connection: DeviceConnection;
  readonly readRunning: () => Promise<Snapshot>;
}

export interface WriteSession extends ReadSession {
  readonly writer: DeviceWriter;
}

/** Always a new login. */
export function withReadSession<T>(attempt: DeviceAttempt, work: (session: ReadSession) => Promise<T>): Promise<T> {
  const { services, device, base, request } = attempt;
  return withDevice({ ...services, device, profile: base.profile, deadline: request.deadline }, (connection) => {
    if (!canReadConfig(connection)) throw capabilityMissing(connection, "readConfig");
    return work({
      attempt,
      connection,
      readRunning: async () => attempt.snapshot(await connection.readConfig(base.schema)),
    });
  });
}

export function withWriteSession<T>(attempt: DeviceAttempt, work: (session: WriteSession) => Promise<T>): Promise<T> {
  return withReadSession(attempt, async (session) => {
    const writer = writerOf(session.connection, withOverrides(attempt.base.profile, attempt.device));
    if (writer === undefined) throw capabilityMissing(session.connection, "a writable datastore");
    return work({ ...session, writer: await withRecordedLocks(attempt, writer) });
  });
}

export function lockTargets({ writer }: WriteSession): readonly LockTarget[] {
  return writer.locks?.targets ?? [];
}

/** Locks in order, works, unlocks in reverse. If a lock is refused, `work` gets the refusal and decides what is safe. */
export async function tryLocks<T>(
  session: WriteSession,
  work: (refusal: ProviderError | undefined) => Promise<T>,
  only?: LockTarget,
): Promise<T> {
  const { locks } = session.writer;
  const held: LockTarget[] = [];
  try {
    for (const target of lockTargets(session).filter((each) => each === (only ?? each))) {
      const refusal = await locks?.lock(target).then(() => undefined, asRefusal);
      if (refusal !== undefined) return await work(refusal);
      held.unshift(target);
    }
    return await work(undefined);
  } finally {
    // A lock that cannot be released ends with the session.
    for (const target of held) await locks?.unlock(target).catch(() => undefined);
  }
}

/** False also for a device whose profile does not lock running. */
export function isRunningLockRefused(session: WriteSession): Promise<boolean> {
  return tryLocks(session, (refusal) => Promise.resolve(refusal?.retryable === true), "running");
}
