/**
 * When a credential may be sent. Three rejections with no success between them suspend it. A wrong password and broken
 * devices look the same, so one device decides. It is the third if that is an independent witness, else the fourth:
 *
 *     r1 r2 reject, witness r9 rejects   the credential is wrong; only a trial may send it again
 *     r1 r2 reject, witness r9 accepts   r1 and r2 are broken; their next rejections do not count
 *     r1 r2 r3 reject, one at a time     there was no choice of witness, so r4 decides
 */
import type { LoginAttempt } from "../../../contract/api/credentials/requests.ts";

export const MAX_REJECTIONS = 3;
const TRIAL_PAUSE_MS = 3_600_000;
/** After a witness has decided, because it may have been broken too. */
const FIRST_PAUSE_MS = 600_000;
/** A command may print another secret at each call. */
const MAX_CHANGE_TRIALS = 3;

/** A stored format. */
export interface CredentialState {
  /** Those that count, since the last success. */
  readonly rejections: number;
  /** Since the last success. */
  readonly rejectedBy: readonly string[];
  /** The sites of those that were expected to accept it. */
  readonly sites?: readonly string[];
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

export type Target = Pick<LoginAttempt, "device" | "site" | "isNew">;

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

/** Rejections at only one site may be an outage of its authentication server. */
export function isWrongAt({ isWrong, sites = [] }: CredentialState, site: string): boolean {
  return isWrong && (sites.length !== 1 || sites.includes(site));
}

function wasDecidedByWitness({ isWrong, rejections }: CredentialState): boolean {
  return isWrong && rejections === MAX_REJECTIONS;
}

export function pauseMs(state: CredentialState): number {
  return wasDecidedByWitness(state) ? FIRST_PAUSE_MS : TRIAL_PAUSE_MS;
}

/** A clock that was set back does not prolong the pause. */
export function isPauseOver(state: CredentialState, now: number): boolean {
  return Math.abs(now - state.lastRejected) >= pauseMs(state);
}

export function isTrialDue(state: CredentialState, now: number): boolean {
  return state.hasTrial || isPauseOver(state, now);
}

export function hasRejected({ rejectedBy, broken }: CredentialState, { device }: Pick<Target, "device">): boolean {
  return rejectedBy.includes(device) || broken.includes(device);
}

/** Whether the next login decides between a wrong credential and broken devices. */
export function isDeciding(state: CredentialState): boolean {
  return newlyRejecting(state) >= MAX_REJECTIONS;
}

/** Whether the next login decides, provided that it goes to an independent witness. */
export function needsWitness(state: CredentialState): boolean {
  const { rejections, rejectedByNew } = state;
  return rejections === MAX_REJECTIONS - 1 && newlyRejecting(state) === rejections && !rejectedByNew;
}

function newlyRejecting({ rejectedBy, broken }: CredentialState): number {
  return rejectedBy.filter((device) => !broken.includes(device)).length;
}

export function maySend(state: CredentialState, target: Target, now: number): boolean {
  if (!isSuspended(state) || isTrialDue(state, now)) return true;
  if (isWrongAt(state, target.site) || hasRejected(state, target)) return false;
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
  const { sites = [] } = state;
  const second = secondChance(state, target, now);
  return {
    ...state,
    rejections: state.rejections + 1,
    rejectedBy: rejectedBy.filter((device) => device !== second),
    sites: mayLackAccount(state, target) ? sites : including(sites, target.site),
    lastRejected: now,
    isWrong: isWrongAfter(state, target, decides, now),
    hasTrial: false,
    acceptedByNew: state.acceptedByNew && !decides,
    rejectedByNew: target.isNew,
  };
}

function mayLackAccount(state: CredentialState, target: Target): boolean {
  return target.isNew || hasRejected(state, target);
}

/** If a device that may lack the account had the trial, another device decides. */
function isWrongAfter(state: CredentialState, target: Target, decides: boolean, now: number): boolean {
  if (mayLackAccount(state, target)) return state.isWrong && !isTrialDue(state, now);
  return state.isWrong || decides;
}

/** Every device may have rejected by the time of such a trial, so the one whose rejection is oldest may decide too. */
function secondChance(state: CredentialState, target: Target, now: number): string | undefined {
  const isTrial = isSuspended(state) && isTrialDue(state, now);
  if (!isTrial || !hasRejected(state, target) || wasDecidedByWitness(state)) return undefined;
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

function including(names: readonly string[], name: string): readonly string[] {
  return names.includes(name) ? names : [...names, name];
}
