/**
 * When a credential may be sent. Three rejections with no success between them suspend it. A wrong password and three
 * broken devices look the same until then, so one other device decides:
 *
 *     r1 r2 r3 reject, r9 rejects   the credential is wrong; only a trial may send it again
 *     r1 r2 r3 reject, r9 accepts   r1 to r3 are broken; their next rejections do not count
 */
import type { LoginAttempt } from "../../contract/api/credentials/requests.ts";

export const MAX_REJECTIONS = 3;
export const TRIAL_PAUSE_MS = 3_600_000;
/** A command may print another secret at each call. */
const MAX_CHANGE_TRIALS = 3;

/** A stored format. */
export interface CredentialState {
  /** Those that count, since the last success. */
  readonly rejections: number;
  /** Since the last success. */
  readonly rejectedBy: readonly string[];
  readonly lastRejected: number;
  /** Devices that rejected it while others accepted it. */
  readonly broken: readonly string[];
  /** The deciding device rejected it too. */
  readonly isWrong: boolean;
  /** A user or a change of content has allowed one login. */
  readonly hasTrial: boolean;
  /** Changes of content during this suspension. */
  readonly changes: number;
  /** Whether the last success, and the last rejection, was on a device that was being added. */
  readonly acceptedByNew: boolean;
  readonly rejectedByNew: boolean;
}

type Target = Pick<LoginAttempt, "device" | "isNew">;

export const UNTRIED: CredentialState = {
  rejections: 0,
  rejectedBy: [],
  lastRejected: 0,
  broken: [],
  isWrong: false,
  hasTrial: false,
  changes: 0,
  acceptedByNew: false,
  rejectedByNew: false,
};

export function isSuspended({ rejections }: CredentialState): boolean {
  return rejections >= MAX_REJECTIONS;
}

/** A clock that was set back does not prolong the pause. */
export function isPauseOver({ lastRejected }: CredentialState, now: number): boolean {
  return Math.abs(now - lastRejected) >= TRIAL_PAUSE_MS;
}

export function isTrialDue(state: CredentialState, now: number): boolean {
  return state.hasTrial || isPauseOver(state, now);
}

export function hasRejected({ rejectedBy, broken }: CredentialState, { device }: Target): boolean {
  return rejectedBy.includes(device) || broken.includes(device);
}

/** Whether the next login decides between a wrong credential and broken devices. */
export function isDeciding(state: CredentialState): boolean {
  const counted = state.rejectedBy.filter((device) => !state.broken.includes(device));
  return counted.length >= MAX_REJECTIONS;
}

export function maySend(state: CredentialState, target: Target, now: number): boolean {
  if (!isSuspended(state) || isTrialDue(state, now)) return true;
  if (state.isWrong || hasRejected(state, target)) return false;
  // A new device may lack the account too. One is tried only if another new one has just accepted the credential.
  return !isDeciding(state) || !target.isNew || state.acceptedByNew;
}

export function afterSuccess(state: CredentialState, { device, isNew }: Target): CredentialState {
  const broken = new Set([...state.broken, ...state.rejectedBy]);
  broken.delete(device);
  return { ...UNTRIED, broken: [...broken], acceptedByNew: isNew };
}

export function afterRejection(state: CredentialState, target: Target, decides: boolean, now: number): CredentialState {
  const rejectedBy = including(state.rejectedBy, target.device);
  const isExpected = state.broken.includes(target.device) && !state.rejectedBy.includes(target.device);
  if (isExpected && !isSuspended(state)) return { ...state, rejectedBy };
  const second = secondChance(state, target, now);
  return {
    ...state,
    rejections: state.rejections + 1,
    rejectedBy: rejectedBy.filter((device) => device !== second),
    lastRejected: now,
    isWrong: isWrongAfter(state, target, decides, now),
    hasTrial: false,
    acceptedByNew: state.acceptedByNew && !decides,
    rejectedByNew: target.isNew,
  };
}

/** A device that is new, or has rejected before, may lack the account. If it had the trial, another device decides. */
function isWrongAfter(state: CredentialState, target: Target, decides: boolean, now: number): boolean {
  if (target.isNew || hasRejected(state, target)) return state.isWrong && !isTrialDue(state, now);
  return state.isWrong || decides;
}

/** Every device may have rejected by the time of such a trial, so the one whose rejection is oldest may decide too. */
function secondChance(state: CredentialState, target: Target, now: number): string | undefined {
  const isTrial = isSuspended(state) && isTrialDue(state, now);
  if (!isTrial || !hasRejected(state, target)) return undefined;
  return state.rejectedBy.find((device) => device !== target.device && !state.broken.includes(device));
}

/** For a device that rejected the credential before another one accepted it. */
export function withBroken(state: CredentialState, { device }: Target): CredentialState {
  return { ...state, broken: including(state.broken, device) };
}

export function afterChange(state: CredentialState): CredentialState {
  if (!isSuspended(state) || state.hasTrial || state.changes >= MAX_CHANGE_TRIALS) return state;
  return { ...state, hasTrial: true, changes: state.changes + 1 };
}

function including(devices: readonly string[], device: string): readonly string[] {
  return devices.includes(device) ? devices : [...devices, device];
}
