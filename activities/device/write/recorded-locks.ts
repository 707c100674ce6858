/**
 * A frozen or disconnected worker keeps its sessions and their locks. Each session is therefore recorded before it
 * locks, and a later attempt ends it.
 */
import { randomUUID } from "node:crypto";
import { type LockSession, describeLockSession } from "../../../contract/transaction-record.ts";
import { ProviderError, lockOwner } from "../../../providers/error.ts";
import type { DatastoreLocks, DeviceSessions, DeviceWriter, LockTarget, Logins } from "../../../providers/write.ts";
import { type DeviceAttempt, thisWorker } from "./device-attempt.ts";
import { asRefusal } from "./step-error.ts";

const UNIDENTIFIED = "the device does not show that it is still the same session";

/** Call before the first read: ending a session rolls back its confirmed commit, unless that has a persist id. */
export async function withRecordedLocks(attempt: DeviceAttempt, writer: DeviceWriter): Promise<DeviceWriter> {
  const { locks, sessions } = writer;
  if (locks === undefined || sessions === undefined) return writer;
  const recorded = new RecordedLocks(attempt, locks, sessions);
  await recorded.endSuperseded();
  return { ...writer, locks: recorded };
}

class RecordedLocks implements DatastoreLocks {
  readonly targets: readonly LockTarget[];
  readonly #attempt: DeviceAttempt;
  readonly #locks: DatastoreLocks;
  readonly #sessions: DeviceSessions;
  readonly #key = randomUUID();
  /** Includes a lock whose request was not answered. */
  #held = 0;
  #logins: Promise<Logins> | undefined;
  /** Superseded sessions that may still be open. */
  readonly #survivors: (LockSession & { readonly obstacle: string })[] = [];

  constructor(attempt: DeviceAttempt, locks: DatastoreLocks, sessions: DeviceSessions) {
    this.targets = locks.targets;
    this.#attempt = attempt;
    this.#locks = locks;
    this.#sessions = sessions;
  }

  async endSuperseded(): Promise<void> {
    const released: string[] = [];
    for (const session of this.#attempt.job.superseded) {
      const obstacle = await this.#end(session);
      if (obstacle === undefined) released.push(session.key);
      else this.#survivors.push({ ...session, obstacle });
    }
    if (released.length > 0) await this.#attempt.report({ sessions: { released } });
  }

  async lock(target: LockTarget): Promise<void> {
    if (this.#held === 0) await this.#record();
    this.#held += 1;
    const refusal = await this.#locks.lock(target).then(() => undefined, asRefusal);
    if (refusal !== undefined) {
      await this.#release();
      throw await this.#withHolder(refusal);
    }
    if (this.#held === this.targets.length && this.#survivors.length > 0)
      await this.#forget(this.#survivors.splice(0).map(({ key }) => key));
  }

  async unlock(target: LockTarget): Promise<void> {
    await this.#locks.unlock(target);
    await this.#release();
  }

  /** Returns why the session may still be open. A device reuses ids after a reboot, so the login must match too. */
  async #end({ id, login, holder }: LockSession): Promise<string | undefined> {
    const attempt = this.#attempt;
    if (id === this.#sessions.own) return undefined;
    if (login === undefined && attempt.progress.hidesSessions === true) return UNIDENTIFIED;
    const logins = await this.#readLogins();
    if (!logins.has(this.#sessions.own)) return UNIDENTIFIED;
    if (!logins.has(id)) return undefined;
    if (login === undefined) return UNIDENTIFIED;
    if (logins.get(id) !== login) return undefined;
    // The device may free the locks while it still works on a commit that outlives its session.
    const { commit, commitClass } = attempt.progress;
    if (commit === "unanswered" && commitClass !== "self-guarded") await attempt.report({ commit: "timed-out" });
    const refusal = await this.#sessions.end(id).then(() => undefined, asRefusal);
    if (refusal !== undefined) return attempt.describe(refusal.message);
    attempt.warn(`ended session ${id}, which Tenure's ${holder} had left open`);
    return undefined;
  }

  #readLogins(): Promise<Logins> {
    return (this.#logins ??= this.#sessions.logins().catch(async (error: unknown): Promise<Logins> => {
      // The request itself may have ended the session.
      await this.#attempt.report({ hidesSessions: true });
      asRefusal(error);
      return new Map();
    }));
  }

  async #record(): Promise<void> {
    const id = this.#sessions.own;
    const login = this.#attempt.progress.hidesSessions === true ? undefined : (await this.#readLogins()).get(id);
    const holder = thisWorker();
    const sessions = { locking: { key: this.#key, id, login, holder } };
    await this.#attempt.report({ sessions, ...(login === undefined && { hidesSessions: true }) });
  }

  async #release(): Promise<void> {
    this.#held -= 1;
    if (this.#held === 0) await this.#forget([this.#key]);
  }

  /** If this fails, the next attempt finds that the sessions have ended. */
  #forget(released: readonly string[]): Promise<void> {
    return this.#attempt.report({ sessions: { released } }).catch(() => undefined);
  }

  async #withHolder(refusal: ProviderError): Promise<ProviderError> {
    const owner = lockOwner(refusal);
    const survivor = this.#survivors.filter(({ id }) => id === (owner ?? id)).at(-1);
    if (survivor === undefined || !refusal.retryable) return refusal;
    await this.#attempt.report({ sessions: { obstacles: { [survivor.key]: survivor.obstacle } } });
    const { code, message, reports } = refusal;
    return new ProviderError({ code, message, reports, remedy: `${describeLockSession(survivor)}. End that process` });
  }
}
