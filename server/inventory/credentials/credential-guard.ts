/**
 * The state of every device credential. A credential is its content: two references to one password share an account,
 * and one reference may hold different passwords at two sites.
 */
import type { LoginAttempt, LoginResult } from "../../../contract/api/credentials/requests.ts";
import type { LoginPermission } from "../../../contract/api/credentials/views.ts";
import { type CredentialState, UNTRIED, afterChange, isSuspended } from "./credential-state.ts";
import { LoginQueue } from "./login-queue.ts";

/** Where a worker finds a credential. */
export interface CredentialSource extends Pick<LoginAttempt, "reference" | "site" | "use"> {
  /** Set for a command that prints another secret for each device. */
  readonly device?: string | undefined;
}

/** A stored format. */
export interface CredentialRecord {
  readonly fingerprint: string;
  readonly sources: readonly CredentialSource[];
  readonly state: CredentialState;
}

interface Credential {
  fingerprint: string;
  readonly sources: Map<string, CredentialSource>;
  readonly queue: LoginQueue;
}

/** Replaced credentials are remembered, because another worker of the site may still have them. */
const MAX_REPLACED = 100;

export class CredentialGuard {
  readonly #byFingerprint = new Map<string, Credential>();
  readonly #bySource = new Map<string, Credential>();
  /** The keys of the commands that print another secret for each device. */
  readonly #perDevice = new Set<string>();
  /** For the other commands: the last attempt of each device. */
  readonly #lastAttempts = new Map<string, Pick<LoginAttempt, "id" | "fingerprint">>();
  #onChange: (() => void) | undefined;

  /** `onChange` is called when `records` may have changed. */
  restore(records: readonly CredentialRecord[], onChange: () => void): void {
    for (const { fingerprint, sources, state } of records) {
      const credential = this.#create(fingerprint, state);
      for (const source of sources) this.#link(source, credential);
      for (const source of sources) if (source.device !== undefined) this.#perDevice.add(sharedKey(source));
    }
    this.#onChange = onChange;
  }

  /** Only the credentials that a device has rejected. */
  records(): readonly CredentialRecord[] {
    return [...this.#byFingerprint.values()].filter(wasRejected).map(recordOf);
  }

  ask(attempt: LoginAttempt): Promise<LoginPermission> {
    return this.#credentialOf(attempt).queue.ask(attempt);
  }

  report(attempt: LoginAttempt, result: LoginResult): void {
    // The source may have other content by now.
    const bySource = [sourceKey(attempt), sharedKey(attempt)].map((key) => this.#bySource.get(key));
    const candidates = [this.#byFingerprint.get(attempt.fingerprint), ...bySource];
    const asked = candidates.find((each) => each?.queue.has(attempt.id));
    if (asked === undefined && (result === "unknown" || result === "slow")) return;
    const credential = asked ?? this.#credentialOf(attempt);
    const isRecorded = wasRejected(credential);
    credential.queue.report(attempt, result);
    if (isRecorded || result === "rejected") this.#onChange?.();
  }

  stateOf(source: CredentialSource): CredentialState {
    return this.#bySource.get(sourceKey(this.sourceOf(source)))?.queue.state ?? UNTRIED;
  }

  /** Without the device, unless its secret depends on it. */
  sourceOf({ reference, site, use, device }: CredentialSource): CredentialSource {
    const shared = { reference, site, use };
    return this.#perDevice.has(sourceKey(shared)) ? { ...shared, device } : shared;
  }

  /** Returns the suspended credentials that it applied to. */
  allowTrial(matches: (source: CredentialSource) => boolean): readonly CredentialRecord[] {
    const chosen = [...this.#byFingerprint.values()].filter(
      ({ queue, sources }) => isSuspended(queue.state) && [...sources.values()].some(matches),
    );
    for (const { queue } of chosen) queue.state = { ...queue.state, hasTrial: true };
    this.#onChange?.();
    return chosen.map(recordOf);
  }

  #credentialOf(attempt: LoginAttempt): Credential {
    if (this.#showsOwnSecret(attempt)) this.#separateDevices(attempt);
    const source = this.sourceOf(attempt);
    const previous = this.#bySource.get(sourceKey(source));
    if (previous?.fingerprint === attempt.fingerprint) return previous;
    previous?.sources.delete(sourceKey(source));
    const credential = this.#byFingerprint.get(attempt.fingerprint) ?? this.#successor(previous, attempt);
    if (credential.sources.size === 0) credential.queue.state = afterChange(credential.queue.state);
    this.#link(source, credential);
    if (previous !== undefined) this.#forgetReplaced();
    if (previous !== undefined || wasRejected(credential)) this.#onChange?.();
    return credential;
  }

  /**
   * A command that prints A for r1 and B for r2 may give one-time passwords of one account, which must share a queue.
   * If it then prints A for r1 again, each device has its own password.
   */
  #showsOwnSecret(attempt: LoginAttempt): boolean {
    const { id, reference, fingerprint } = attempt;
    if (!reference.startsWith("command:") || this.#perDevice.has(sharedKey(attempt))) return false;
    const last = this.#lastAttempts.get(sourceKey(attempt));
    this.#lastAttempts.set(sourceKey(attempt), { id, fingerprint });
    const isRepeated = last?.fingerprint === fingerprint && last.id !== id;
    return isRepeated && this.#bySource.get(sharedKey(attempt))?.fingerprint !== fingerprint;
  }

  /** A shared state that mixes several devices is dropped. Its queue still gets the replies that it awaits. */
  #separateDevices({ reference, site, use }: LoginAttempt): void {
    const key = sourceKey({ reference, site, use });
    this.#perDevice.add(key);
    const shared = this.#bySource.get(key);
    if (shared === undefined) return;
    shared.sources.delete(key);
    const [device, another] = shared.queue.state.rejectedBy;
    const own = { reference, site, use, device };
    const isOwn = another === undefined && this.#lastAttempts.get(sourceKey(own))?.fingerprint === shared.fingerprint;
    if (isOwn) this.#link(own, shared);
    if (shared.sources.size === 0) this.#byFingerprint.delete(shared.fingerprint);
    this.#onChange?.();
  }

  /** New content inherits the rejections: the account at the central server is probably the same. */
  #successor(previous: Credential | undefined, { fingerprint, reference }: LoginAttempt): Credential {
    if (previous === undefined) return this.#create(fingerprint, UNTRIED);
    if (!reference.startsWith("command:") || previous.sources.size > 0)
      return this.#create(fingerprint, { ...previous.queue.state, changes: 0 });
    // One-time passwords must share one queue.
    this.#byFingerprint.delete(previous.fingerprint);
    previous.fingerprint = fingerprint;
    this.#byFingerprint.set(fingerprint, previous);
    return previous;
  }

  #create(fingerprint: string, state: CredentialState): Credential {
    const credential: Credential = { fingerprint, sources: new Map(), queue: new LoginQueue(state) };
    this.#byFingerprint.set(fingerprint, credential);
    return credential;
  }

  #link(source: CredentialSource, credential: Credential): void {
    credential.sources.set(sourceKey(source), source);
    this.#bySource.set(sourceKey(source), credential);
  }

  #forgetReplaced(): void {
    const replaced = [...this.#byFingerprint.values()].filter(({ sources }) => sources.size === 0);
    for (const { fingerprint } of replaced.slice(0, -MAX_REPLACED)) this.#byFingerprint.delete(fingerprint);
  }
}

export function sourceKey({ reference, site, use, device }: CredentialSource): string {
  return JSON.stringify([reference, site, use, device]);
}

function sharedKey({ reference, site, use }: CredentialSource): string {
  return sourceKey({ reference, site, use });
}

function wasRejected({ queue: { state } }: Credential): boolean {
  return state.rejectedBy.length > 0 || state.broken.length > 0;
}

function recordOf({ fingerprint, sources, queue }: Credential): CredentialRecord {
  return { fingerprint, sources: [...sources.values()], state: queue.state };
}
