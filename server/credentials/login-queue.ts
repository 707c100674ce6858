/**
 * Paces the logins with one credential, like TCP's slow start. The password may have been rotated since its last use,
 * so a burst starts with three logins, and each success makes room for one more: 3, 6, 12, 24 at a time.
 */
import type { LoginAttempt, LoginResult } from "../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../contract/api/credentials/views.ts";
import {
  type CredentialState,
  MAX_REJECTIONS,
  afterRejection,
  afterSuccess,
  hasRejected,
  isDeciding,
  isSuspended,
  isTrialDue,
  maySend,
  withBroken,
} from "./credential-state.ts";

const MAX_WINDOW = 64;
/** A device or worker that is silent for this long makes room for others. A rejection often takes 2 to 5 s. */
const SILENCE_MS = 7000;
/** After this, the worker is taken for dead. */
const FORGET_MS = 120_000;
/** For this long, a device that has rejected the credential leaves a trial to the others. */
const YIELD_MS = 1000;
/** Shorter than a worker's time-out for a request. */
const POLL_MS = 15_000;
const TICK_MS = 250;

interface Waiter {
  readonly attempt: LoginAttempt;
  readonly since: number;
  readonly answer: (permission: LoginPermission) => void;
}

interface Permit {
  /** Replies arrive in another order than the one in which the logins were sent. */
  readonly order: number;
  readonly since: number;
  readonly decides: boolean;
  /** The request that proves the login has had no reply for a while. */
  isSlow?: boolean;
  isPresumedAccepted?: boolean;
}

export class LoginQueue {
  state: CredentialState;
  readonly #waiters = new Map<string, Waiter>();
  readonly #permits = new Map<string, Permit>();
  #window = MAX_REJECTIONS;
  #sent = 0;
  #newestAccepted = 0;
  #newestRejected = 0;
  #timer: NodeJS.Timeout | undefined;

  constructor(state: CredentialState) {
    this.state = state;
  }

  has(id: string): boolean {
    return this.#waiters.has(id) || this.#permits.has(id);
  }

  /** May be repeated. */
  ask(attempt: LoginAttempt): Promise<LoginPermission> {
    if (this.#permits.has(attempt.id)) return Promise.resolve("granted");
    this.#answer(attempt.id, "ask-again");
    // The reads of an earlier burst must not widen the window of a new one.
    this.#presumeAccepted();
    if (this.#waiters.size === 0 && this.#awaitedReplies() === 0) this.#window = MAX_REJECTIONS;
    return new Promise((answer) => {
      this.#waiters.set(attempt.id, { attempt, since: performance.now(), answer });
      this.#advance();
    });
  }

  /** A login that confirms or undoes a change is reported without a permit. */
  report(attempt: LoginAttempt, result: LoginResult): void {
    const permit = this.#permits.get(attempt.id) ?? this.#newPermit(false);
    if (result === "slow") permit.isSlow = true;
    else this.#permits.delete(attempt.id);
    this.#answer(attempt.id, "ask-again");
    if (result === "accepted") this.#accepted(attempt, permit);
    if (result === "rejected") this.#rejected(attempt, permit);
    this.#advance();
  }

  #accepted(attempt: LoginAttempt, { order }: Permit): void {
    this.#newestAccepted = Math.max(this.#newestAccepted, order);
    // The password may have been rotated between the two logins.
    if (order < this.#newestRejected) return;
    this.state = afterSuccess(this.state, attempt);
    this.#widen();
  }

  /**
   * Only a read proves a gNMI login, and long reads must not take turns. Rejections are slow too, so until a login of
   * this burst has worked, a read must outlast them.
   */
  #presumeAccepted(): void {
    if (this.state.rejections > 0) return;
    const hasWorked = this.#window > MAX_REJECTIONS;
    for (const permit of this.#permits.values()) {
      if (!permit.isSlow || permit.isPresumedAccepted) continue;
      if (!hasWorked && ageOf(permit) < SILENCE_MS) continue;
      permit.isPresumedAccepted = true;
      this.#widen();
    }
  }

  #widen(): void {
    if (this.#waiters.size > 0) this.#window = Math.min(this.#window + 1, MAX_WINDOW);
  }

  #rejected(attempt: LoginAttempt, { order, decides }: Permit): void {
    if (order < this.#newestAccepted) {
      this.state = withBroken(this.state, attempt);
      return;
    }
    this.state = afterRejection(this.state, attempt, decides, Date.now());
    if (this.state.rejections > 0) this.#newestRejected = Math.max(this.#newestRejected, order);
  }

  #advance(): void {
    this.#presumeAccepted();
    for (let room = this.#room(); room > 0; room -= 1) {
      const id = this.#next()?.attempt.id;
      if (id === undefined) break;
      this.#permits.set(id, this.#newPermit(isDeciding(this.state)));
      this.#answer(id, "granted");
    }
    // A reply that is still awaited may end the suspension.
    if (isSuspended(this.state) && this.#awaitedReplies() === 0) this.#refuseWaiters();
    if (this.#waiters.size > 0) this.#timer ??= setTimeout(() => this.#tick(), TICK_MS).unref();
  }

  #tick(): void {
    this.#timer = undefined;
    for (const [id, waiter] of this.#waiters) if (ageOf(waiter) >= POLL_MS) this.#answer(id, "ask-again");
    this.#advance();
  }

  #room(): number {
    for (const [id, permit] of this.#permits) if (ageOf(permit) >= FORGET_MS) this.#permits.delete(id);
    const { rejections } = this.state;
    const limit = rejections === 0 ? this.#window : Math.max(1, MAX_REJECTIONS - rejections);
    return limit - this.#awaitedReplies();
  }

  #awaitedReplies(): number {
    return [...this.#permits.values()].filter((permit) => !permit.isPresumedAccepted && ageOf(permit) < SILENCE_MS)
      .length;
  }

  #next(): Waiter | undefined {
    const { state } = this;
    const now = Date.now();
    const allowed = [...this.#waiters.values()].filter((each) => maySend(state, each.attempt, now));
    // Broken devices are often neighbours, so a trial goes to the other end of the queue.
    if (isSuspended(state)) allowed.reverse();
    return allowed.find(({ attempt }) => !hasRejected(state, attempt)) ?? allowed.find((each) => !this.#yields(each));
  }

  #yields(waiter: Waiter): boolean {
    const { state } = this;
    if (state.isWrong && !isTrialDue(state, Date.now())) return false;
    const isInDoubt = isSuspended(state) || state.rejectedBy.length >= MAX_REJECTIONS;
    return isInDoubt && hasRejected(state, waiter.attempt) && ageOf(waiter) < YIELD_MS;
  }

  #refuseWaiters(): void {
    for (const [id, waiter] of this.#waiters) {
      const isRefused = !maySend(this.state, waiter.attempt, Date.now()) && !this.#yields(waiter);
      if (isRefused) this.#answer(id, "suspended");
    }
  }

  #newPermit(decides: boolean): Permit {
    this.#sent += 1;
    return { order: this.#sent, since: performance.now(), decides };
  }

  #answer(id: string, permission: LoginPermission): void {
    this.#waiters.get(id)?.answer(permission);
    this.#waiters.delete(id);
  }
}

function ageOf({ since }: Waiter | Permit): number {
  return performance.now() - since;
}
