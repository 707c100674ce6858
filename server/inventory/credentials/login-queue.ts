/**
 * Paces the logins with one credential, like TCP's slow start. The password may have been rotated since its last use,
 * so a burst starts with two logins, and each success makes room for one more: 2, 4, 8, 16 at a time.
 */
import type { LoginAttempt, LoginResult } from "../../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../../contract/api/credentials/views.ts";
import { chooseWitness } from "./choose-witness.ts";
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
  needsWitness,
  withBroken,
} from "./credential-state.ts";

/** The last login before a suspension is kept for a witness. */
const FIRST_WINDOW = MAX_REJECTIONS - 1;
/** A rotation in the middle of a burst fails this many logins before the first rejection arrives. */
const MAX_WINDOW = 16;
/** A device or worker that is silent for this long makes room for others. A rejection often takes 2 to 5 s. */
const SILENCE_MS = 7000;
/** After this, the worker is taken for dead. */
const FORGET_MS = 120_000;
/** While the credential is in doubt, a login waits this long for a device whose reply would prove more. */
const YIELD_MS = 1000;
/** Shorter than a worker's time-out for a request. */
const POLL_MS = 15_000;
const TICK_MS = 250;

interface Waiter extends LoginAttempt {
  readonly since: number;
  readonly answer: (permission: LoginPermission) => void;
}

interface Permit {
  /** Replies arrive in another order than the one in which the logins were sent. */
  readonly order: number;
  readonly since: number;
  /** A rejection shows that the credential is wrong. */
  readonly decides: boolean;
  /** The request that proves the login has had no reply for a while. */
  isSlow?: boolean;
}

interface Choice {
  readonly waiter: Waiter | undefined;
  readonly decides: boolean;
}

/** All collections are in order of age. Only a credential in doubt needs more than their first entries. */
export class LoginQueue {
  state: CredentialState;
  readonly #waiters = new Map<string, Waiter>();
  /** The waiters whose device had not rejected the credential when they asked. */
  readonly #preferred = new Set<Waiter>();
  readonly #permits = new Map<string, Permit>();
  /** The permits that occupy the window. */
  readonly #awaited = new Set<Permit>();
  readonly #acceptedInBurst = new Set<string>();
  #window = FIRST_WINDOW;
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
    this.#expirePermits();
    if (this.#waiters.size === 0 && this.#awaited.size === 0) this.#startBurst();
    this.#allowRecheck(attempt);
    return new Promise((answer) => {
      const waiter = { ...attempt, since: performance.now(), answer };
      this.#waiters.set(waiter.id, waiter);
      if (!hasRejected(this.state, waiter)) this.#preferred.add(waiter);
      // During a suspension, the next tick serves all arrivals in one pass.
      if (this.#waiters.size === 1 || !isSuspended(this.state)) this.#advance();
    });
  }

  /** A login that confirms or undoes a change is reported without a permit. */
  report(attempt: LoginAttempt, result: LoginResult): void {
    const permit = this.#permits.get(attempt.id) ?? this.#newPermit(false);
    if (result === "slow") {
      permit.isSlow = true;
      return;
    }
    this.#permits.delete(attempt.id);
    this.#awaited.delete(permit);
    this.#answer(attempt.id, "ask-again");
    if (result === "accepted") this.#accepted(attempt, permit);
    if (result === "rejected") this.#rejected(attempt, permit);
    this.#advance();
  }

  #startBurst(): void {
    this.#window = FIRST_WINDOW;
    if (!this.state.isWrong) this.#acceptedInBurst.clear();
  }

  /** A burst that ends with many broken devices looks like a rotation. A device from its start tells them apart. */
  #allowRecheck({ device }: LoginAttempt): void {
    if (!this.state.isWrong || !this.#acceptedInBurst.has(device)) return;
    this.#acceptedInBurst.clear();
    this.state = { ...this.state, hasTrial: true };
  }

  #accepted(attempt: LoginAttempt, { order }: Permit): void {
    this.#acceptedInBurst.add(attempt.device);
    this.#newestAccepted = Math.max(this.#newestAccepted, order);
    // The password may have been rotated between the two logins.
    if (order < this.#newestRejected) return;
    this.state = afterSuccess(this.state, attempt);
    this.#widen();
  }

  #rejected(attempt: LoginAttempt, { order, decides }: Permit): void {
    if (order < this.#newestAccepted) {
      this.state = withBroken(this.state, attempt);
      return;
    }
    this.state = afterRejection(this.state, attempt, decides, Date.now());
    if (this.state.rejections > 0) this.#newestRejected = Math.max(this.#newestRejected, order);
  }

  #widen(): void {
    if (this.#waiters.size > 0) this.#window = Math.min(this.#window + 1, MAX_WINDOW);
  }

  #expirePermits(): void {
    for (const permit of this.#awaited) {
      if (ageOf(permit) < SILENCE_MS) break;
      this.#awaited.delete(permit);
      // Only a read proves a gNMI login. This one has outlasted any rejection.
      if (permit.isSlow && this.state.rejections === 0) this.#widen();
    }
    for (const [id, permit] of this.#permits) {
      if (ageOf(permit) < FORGET_MS) break;
      this.#permits.delete(id);
    }
  }

  #advance(): void {
    this.#expirePermits();
    const limit = this.state.rejections === 0 ? this.#window : 1;
    while (this.#awaited.size < limit) {
      const { waiter, decides } = this.#choose();
      if (waiter === undefined) break;
      this.#grant(waiter, decides);
    }
    // A reply that is still awaited may end the suspension.
    if (isSuspended(this.state) && this.#awaited.size === 0) this.#refuseWaiters();
    if (this.#waiters.size > 0) this.#timer ??= setTimeout(() => this.#tick(), TICK_MS).unref();
  }

  #tick(): void {
    this.#timer = undefined;
    for (const waiter of this.#waiters.values()) {
      if (ageOf(waiter) < POLL_MS) break;
      this.#answer(waiter.id, "ask-again");
    }
    this.#advance();
  }

  #choose(): Choice {
    if (isSuspended(this.state)) return this.#chooseInDoubt();
    const [oldest] = this.#preferred.size > 0 ? this.#preferred : this.#waiters.values();
    if (oldest === undefined || this.#yields(oldest)) return { waiter: undefined, decides: false };
    return this.state.rejections < FIRST_WINDOW ? { waiter: oldest, decides: false } : this.#chooseInDoubt();
  }

  #chooseInDoubt(): Choice {
    const { state } = this;
    const now = Date.now();
    const allowed = [...this.#waiters.values()].filter((each) => maySend(state, each, now));
    const untried = allowed.filter((each) => !hasRejected(state, each));
    const managed = untried.filter(({ isNew }) => !isNew);
    const witness = chooseWitness(state, managed);
    if (witness?.isIndependent && needsWitness(state)) return { waiter: witness.target, decides: true };
    const waiter = witness?.target ?? untried.at(-1) ?? allowed.reverse().find((each) => !this.#yields(each));
    return { waiter, decides: isDeciding(state) };
  }

  #yields(waiter: Waiter): boolean {
    const { state } = this;
    if (ageOf(waiter) >= YIELD_MS) return false;
    if (needsWitness(state)) return !waiter.isNew;
    if (state.isWrong && !isTrialDue(state, Date.now())) return false;
    const isInDoubt = isSuspended(state) || state.rejectedBy.length >= MAX_REJECTIONS;
    return isInDoubt && hasRejected(state, waiter);
  }

  #refuseWaiters(): void {
    for (const waiter of this.#waiters.values()) {
      const isRefused = !maySend(this.state, waiter, Date.now()) && !this.#yields(waiter);
      if (isRefused) this.#answer(waiter.id, "suspended");
    }
  }

  #grant({ id }: Waiter, decides: boolean): void {
    const permit = this.#newPermit(decides);
    this.#permits.set(id, permit);
    this.#awaited.add(permit);
    this.#answer(id, "granted");
  }

  #newPermit(decides: boolean): Permit {
    this.#sent += 1;
    return { order: this.#sent, since: performance.now(), decides };
  }

  #answer(id: string, permission: LoginPermission): void {
    const waiter = this.#waiters.get(id);
    if (waiter === undefined) return;
    this.#waiters.delete(id);
    this.#preferred.delete(waiter);
    waiter.answer(permission);
  }
}

function ageOf({ since }: Waiter | Permit): number {
  return performance.now() - since;
}
