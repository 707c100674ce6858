/** A login to a device of a transaction, and its datastore locks. */
import { type DeviceConnection, capabilityMissing } from "../../../providers/capability.ts";
import type { ProviderError } from "../../../providers/error.ts";
import { canReadConfig } from "../../../providers/read.ts";
import { type DeviceWriter, type LockTarget, writerOf } from "../../../providers/write.ts";
import { type SessionRequest, withDevice, withOverrides } from "../device-session.ts";
import type { DeviceAttempt, Snapshot } from "./device-attempt.ts";
import { asRefusal } from "./step-error.ts";
import { withRecordedLocks } from "./recorded-locks.ts";
import { type LoginChoice, loginOrder, withWorkingLogin } from "./choose-login.ts";
import type { LoginPurpose } from "../login-gates.ts";

export interface ReadSession {
  readonly attempt: DeviceAttempt;
  readonly connection: DeviceConnection;
  readonly readRunning: () => Promise<Snapshot>;
}

export interface WriteSession extends ReadSession {
  readonly writer: DeviceWriter;
}

/** Where a plan switches credentials: whichever of them work, or only the next ones. */
type Accepted = "working" | "next";

/** Always a new login. After a write that switches credentials, `work` is repeated if the device rejects them. */
export function withReadSession<T>(
  attempt: DeviceAttempt,
  work: (session: ReadSession) => Promise<T>,
  using: Accepted = "working",
): Promise<T> {
  const { device, job, progress } = attempt;
  const { credentials } = attempt.approved.section;
  if (credentials === undefined) return withLogin(attempt, { credentials: device.credentials }, work);
  // This also resolves the next credentials before anything is sent.
  if (progress.state === "intended")
    return withLogin(
      attempt,
      { credentials: device.credentials, nextCredentials: job.decision === undefined ? credentials.after : undefined },
      work,
    );
  const references = using === "next" ? [credentials.after] : loginOrder(credentials, { ...job, progress });
  return withWorkingLogin(references, (choice, accepted) =>
    withLogin(attempt, choice, (session) => {
      // Only a read proves the login: a gNMI device may tell anybody its capabilities.
      const readRunning = async (): Promise<Snapshot> => {
        const running = await session.readRunning();
        accepted();
        await reportLogin(attempt, choice);
        return running;
      };
      return work({ ...session, readRunning });
    }),
  );
}

async function reportLogin(attempt: DeviceAttempt, choice: LoginChoice): Promise<void> {
  const { credentials } = attempt.approved.section;
  const login = (["before", "after"] as const).find((side) => credentials?.[side] === choice.credentials);
  if (login !== undefined && login !== attempt.progress.login) await attempt.report({ login });
}

function withLogin<T>(
  attempt: DeviceAttempt,
  { credentials, ...others }: LoginChoice & Pick<SessionRequest, "nextCredentials">,
  work: (session: ReadSession) => Promise<T>,
): Promise<T> {
  const { services, base, request } = attempt;
  const device = { ...attempt.device, credentials };
  return withDevice(
    {
      ...services,
      ...others,
      device,
      profile: base.profile,
      purpose: loginPurpose(attempt),
      deadline: request.deadline,
    },
    (connection) => {
      if (!canReadConfig(connection)) throw capabilityMissing(connection, "readConfig");
      return work({
        attempt,
        connection,
        readRunning: async () => attempt.snapshot(await connection.readConfig(base.schema)),
      });
    },
  );
}

/** A suspended credential stops only a write that has not begun. */
function loginPurpose({ job, progress, approved }: DeviceAttempt): LoginPurpose {
  if (progress.state === "intended") return job.decision === undefined ? "ordinary" : "finishing";
  return approved.section.credentials === undefined ? "finishing" : "switching";
}

export function withWriteSession<T>(
  attempt: DeviceAttempt,
  work: (session: WriteSession) => Promise<T>,
  using: Accepted = "working",
): Promise<T> {
  const withWriter = async (session: ReadSession): Promise<T> => {
    const writer = writerOf(session.connection, withOverrides(attempt.base.profile, attempt.device));
    if (writer === undefined) throw capabilityMissing(session.connection, "a writable datastore");
    if (writer.saving.method === "by-commit") attempt.note({ savesByCommit: true });
    return work({ ...session, writer: await withRecordedLocks(attempt, writer) });
  };
  return withReadSession(attempt, withWriter, using);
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
