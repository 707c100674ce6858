/** The reference model of a week: calendars, approved changes and what befell them. It imports nothing of the product. */
import { CLI, DEVICES, type Instance } from "../reference.ts";
import type { Policy } from "../steps.ts";
import { type Place, type Table, deviceOf, devicesOf } from "../tables.ts";
import type { ChangeStep, Subject, Windows } from "./steps.ts";

export const CALENDARS: Table<readonly string[]> = { core: ["core"], edge: ["e2", CLI] };
export const SERVICES: Table<Instance> = {
  sa: { name: "sa", targets: [CLI, "e1"], values: { a: "1" } },
  sb: { name: "sb", targets: ["core", "e1", "e2"], values: { b: "1" } },
};
export const FIRST_NODES: Table<string> = Object.fromEntries(
  DEVICES.flatMap((device) => ["a", "b", "n", "v"].map((leaf) => [`${device} ${leaf}`, "1"])),
);

/** Windows repeat, and no freeze is as long. */
const HORIZON_DAYS = 21;

export interface Change {
  readonly name: string;
  /** Its first plan. */
  readonly plan: string;
  readonly policy: Policy;
  readonly carry: boolean;
  /** The first and last day of its approval. */
  readonly from: number;
  readonly until: number;
  readonly value: string;
  /** What the approver saw: one node for each device, with its old value. */
  readonly shown: Table<string>;
  /** The desired and running configurations when it was planned. */
  readonly base: Table<string>;
  readonly seen: Table<string>;
  isCommitted: boolean;
  isCancelled: boolean;
  /** It waited for a window that passed while the server was down. */
  hasMissedWindow: boolean;
  /** Something happened after which the manual does not promise that it is applied. */
  isExcused: boolean;
  exceptedOn?: number;
  /** Each of these is a set of devices. */
  readonly written: Set<string>;
  /** Its node has had another value than the approver saw. */
  readonly disturbed: Set<string>;
  /** It was down, or had another change, since the planning. */
  readonly touched: Set<string>;
  /** It was open since the change entered desired state. */
  readonly hadTurn: Set<string>;
  /** By device, why it must not get the change any more. */
  readonly barred: Map<string, string>;
}

export interface Write {
  readonly place: Place;
  /** Undefined for anything but the setting of a leaf. */
  readonly value: string | undefined;
  /** Preflight tried it on the candidate. The laws apply to it too, but it changes nothing. */
  readonly isTrial?: boolean;
}

export function placesOf(subject: Subject): Place[] {
  if ("leaf" in subject) return subject.devices.map((device) => `${device} ${subject.leaf}`);
  const { targets, values } = SERVICES[subject.service]!;
  return targets.map((device) => `${device} ${Object.keys(values)[0]}`);
}

export const devicesIn = ({ shown }: Change): string[] => devicesOf(Object.keys(shown));
export const lacking = (change: Change): string[] => devicesIn(change).filter((each) => !change.written.has(each));
export const placeOn = ({ shown }: Change, device: string): Place =>
  Object.keys(shown).find((place) => deviceOf(place) === device)!;

/** Before it enters desired state, a difference on one device spoils the whole change. */
export function isDisturbed(change: Change, device: string): boolean {
  return change.isCommitted ? change.disturbed.has(device) : change.disturbed.size > 0;
}

/** Late devices catch up only then. */
export const hasRolloutEnded = (change: Change): boolean => lacking(change).every((each) => change.hadTurn.has(each));

export class WeekModel {
  day = 0;
  running = FIRST_NODES;
  desired = FIRST_NODES;
  /** Of the freeze in a calendar file. */
  frozenDays: readonly number[] = [];
  /** Those of `tenure freeze`, oldest first. */
  readonly freezes: { readonly calendar: string; readonly days: readonly number[] }[] = [];
  readonly down = new Set<string>();
  readonly paused = new Set<string>();
  readonly changes: Change[] = [];
  approver = "core-approver";
  readonly windows: Windows;
  #lastValue = 10;

  constructor(windows: Windows) {
    this.windows = windows;
  }

  newValue(): string {
    return String((this.#lastValue += 1));
  }

  /** For a device that is down, the review shows the old value from desired state. */
  describe({ subject, policy, carry, startsIn, lasts = Infinity }: ChangeStep, value: string, plan: string): Change {
    const { running, desired, down } = this;
    const oldValue = (place: Place): string => (down.has(deviceOf(place)) ? desired : running)[place]!;
    const places = placesOf(subject);
    const from = this.day + startsIn;
    const unread = devicesOf(places).filter((device) => down.has(device));
    return {
      name: `change ${value}`,
      plan,
      policy,
      carry,
      from,
      until: from + lasts - 1,
      value,
      shown: Object.fromEntries(places.map((place) => [place, oldValue(place)])),
      base: desired,
      seen: running,
      isCommitted: false,
      isCancelled: false,
      hasMissedWindow: false,
      isExcused: false,
      written: new Set(),
      disturbed: new Set(devicesOf(places.filter((place) => running[place] !== desired[place]))),
      touched: new Set(unread),
      hadTurn: new Set(),
      barred: new Map(carry ? [] : unread.map((device) => [device, "an ordinary approval has no late devices"])),
    };
  }

  unfinished(): Change[] {
    return this.changes.filter((change) => lacking(change).length > 0 && !change.isCancelled);
  }

  /** Undefined if no calendar gives it windows. */
  windowsOf(device: string): readonly number[] | undefined {
    return Object.entries(this.windows).find(([name]) => CALENDARS[name]!.includes(device))?.[1];
  }

  isFrozen(day = this.day): boolean {
    return this.frozenDays.includes(day) || this.freezes.some(({ days }) => days.includes(day));
  }

  isOpen(device: string, day = this.day): boolean {
    return !this.isFrozen(day) && (this.windowsOf(device)?.includes(day % 7) ?? true);
  }

  isApproved({ from, until }: Change, day = this.day): boolean {
    return from <= day && day <= until;
  }

  /** Whether the devices that lack it still have their windows before the approval ends. */
  hasWindows(change: Change): boolean {
    const first = Math.max(this.day, change.from);
    const days = Array.from({ length: HORIZON_DAYS }, (_, index) => first + index).filter((day) => day <= change.until);
    const groups = change.policy === "per-device" ? lacking(change).map((device) => [device]) : [lacking(change)];
    return groups.every((devices) => days.some((day) => devices.every((device) => this.isOpen(device, day))));
  }

  /** Whether it answers, and may be written. */
  isAvailable(device: string): boolean {
    return !this.down.has(device) && !this.paused.has(device);
  }

  /** The approvals that were given so far no longer count for these devices. */
  voidApprovals(devices: readonly string[], reason: string): void {
    for (const change of this.unfinished()) {
      if (!devicesIn(change).some((device) => devices.includes(device))) continue;
      change.isExcused = true;
      for (const device of devices) change.barred.set(device, reason);
    }
  }

  /** The server was down for the whole window of this day. */
  miss(day: number): void {
    for (const change of this.unfinished().filter((each) => this.isApproved(each, day))) {
      const awaited = lacking(change).filter((device) => !change.hadTurn.has(device) || this.isAvailable(device));
      if (!awaited.some((device) => this.isOpen(device, day))) continue;
      // Without a calendar's window, which ends, the start is merely late.
      const endsForAll = awaited.every((device) => this.isOpen(device, day) && this.windowsOf(device) !== undefined);
      change.hasMissedWindow ||= endsForAll && this.#certainlyWaits(change, awaited);
      change.isExcused = true;
    }
  }

  /** Whether one of its plans waits for these devices. That of a late device may queue behind another change. */
  #certainlyWaits(change: Change, devices: readonly string[]): boolean {
    if (change.isExcused || change.disturbed.size > 0) return false;
    if (!change.isCommitted) return change.touched.size === 0;
    if (hasRolloutEnded(change)) return this.unfinished().length === 1;
    return devices.every((device) => !change.touched.has(device));
  }

  /** After each step, with the writes and the desired configuration that it led to. */
  noteEffects(): void {
    for (const change of this.unfinished()) {
      for (const device of lacking(change)) this.#noteDevice(change, device);
      const devices = lacking(change);
      const isDue = this.isApproved(change) && devices.every((device) => this.isOpen(device));
      const stops = (device: string): boolean => this.down.has(device) || (!change.carry && this.paused.has(device));
      const isAborted = change.policy === "all-or-nothing" && isDue && devices.some(stops);
      const isStale = !change.carry && change.touched.size > 0;
      const isStarted = change.isCommitted && hasRolloutEnded(change);
      const isStranded = !isStarted && !this.hasWindows(change);
      if (isAborted || isStale || isStranded || change.exceptedOn === this.day) change.isExcused = true;
    }
  }

  #noteDevice(change: Change, device: string): void {
    const { running, desired } = this;
    const place = placeOn(change, device);
    const isKept = desired[place] === (change.isCommitted ? change.value : change.base[place]);
    if (!isKept || running[place] !== change.shown[place]) change.disturbed.add(device);
    const hasChanged = (each: Place): boolean =>
      running[each] !== change.seen[each] || ![change.base[each], change.value].includes(desired[each]);
    const own = Object.keys(running).filter((each) => deviceOf(each) === device);
    if (this.down.has(device) || own.some(hasChanged)) change.touched.add(device);
    if (!change.isCommitted || !this.isOpen(device) || !this.isApproved(change)) return;
    if (this.paused.has(device)) change.touched.add(device);
    change.hadTurn.add(device);
    if (!change.carry) change.barred.set(device, "an ordinary approval has no late devices");
  }
}
