/** The reference model of a week with procedures. It imports nothing of the product. */
import { type Place, type Table, deviceOf } from "../../tables.ts";
import { CALENDARS, FIRST_NODES } from "../reference.ts";
import type { Windows } from "../steps.ts";
import type { ProcedureStep, RivalStep } from "./steps.ts";

/** Times are minutes since the first Monday at 22:00, when a window opens. */
export const HOUR = 60;
export const DAY = 24 * HOUR;
const WINDOW = 4 * HOUR;

export const LEAF = { drain: "n", change: "b" } as const;

/** `revert` is the way back of `change`. Each of the other two is the way back of the other. */
export type Action = "drain" | "change" | "revert" | "undrain";

export interface Write {
  readonly place: Place;
  readonly value: string | undefined;
}

export interface ReviewedWrite {
  readonly action: Action;
  readonly place: Place;
  /** `OLD -> NEW`. */
  readonly text: string;
}

export interface Procedure extends ProcedureStep {
  readonly name: string;
  readonly plan: string;
  /** No other change has these values. */
  readonly values: Readonly<Record<keyof typeof LEAF, string>>;
  readonly reviewed: readonly ReviewedWrite[];
  /** The end of its approval. */
  readonly until: number;
  /** The devices that got its change, and no revert of it. */
  readonly changed: Set<string>;
  /** The devices that it wrote last before a confirmation, since when nobody has continued it. */
  readonly unconfirmed: Set<string>;
  /** Its state after the last step, or `applying` since it was continued. */
  state: string;
  /** The last accepted decision. */
  order: "continue" | "back" | "cancel";
  revertsUntil: number;
  /** Something happened after which it may stop. */
  isExcused: boolean;
}

export interface Rival {
  readonly value: string;
  /** The places that it has not written yet. */
  readonly places: Set<Place>;
}

export const hasEnded = ({ state }: Procedure): boolean => state !== "held" && state !== "applying";

export class ProcedureModel {
  now = 0;
  running: Table<string> = FIRST_NODES;
  readonly down = new Set<string>();
  /** The places with an out-of-band change, of which Tenure need not know. */
  readonly drifted = new Set<Place>();
  readonly procedures: Procedure[] = [];
  readonly rivals: Rival[] = [];
  readonly windows: Windows;
  #lastValue = 10;

  constructor(windows: Windows) {
    this.windows = windows;
  }

  newValue(): string {
    return String((this.#lastValue += 1));
  }

  has({ values }: Procedure, step: keyof typeof LEAF, device: string): boolean {
    return this.running[`${device} ${LEAF[step]}`] === values[step];
  }

  drained(procedure: Procedure): string[] {
    return procedure.devices.filter((device) => this.has(procedure, "drain", device));
  }

  /** A running procedure keeps all plans off its devices. One that has stopped half way may keep other procedures off. */
  isReserved({ kind, devices }: ProcedureStep | RivalStep): boolean {
    const states = kind === "procedure" ? ["applying", "partial"] : ["applying"];
    const holders = this.procedures.filter(({ state }) => states.includes(state));
    return holders.some((each) => each.devices.some((device) => devices.includes(device)));
  }

  /** The procedure whose review has this write with the present old value. */
  authorOf({ place, value }: Write): { readonly procedure: Procedure; readonly action: Action } | undefined {
    const text = `${this.running[place]} -> ${value}`;
    for (const procedure of this.procedures) {
      const found = procedure.reviewed.find((each) => each.place === place && each.text === text);
      if (found !== undefined) return { procedure, action: found.action };
    }
    return undefined;
  }

  /** The days of the week with a window, for each calendar of these devices. */
  #calendarsOf(devices: readonly string[]): (readonly number[])[] {
    const applies = (name: string): boolean => CALENDARS[name]!.some((device) => devices.includes(device));
    return Object.entries(this.windows).flatMap(([name, days]) => (applies(name) ? [days] : []));
  }

  areOpen(devices: readonly string[], time = this.now): boolean {
    const day = Math.floor(time / DAY) % 7;
    return this.#calendarsOf(devices).every((days) => days.includes(day) && time % DAY < WINDOW);
  }

  /** All devices of a procedure share one window. */
  isOpen({ devices, until }: Procedure, time = this.now): boolean {
    return time < until && this.areOpen(devices, time);
  }

  /** A procedure that runs in a window may revert until some hours after the end of that window. */
  extendDeadline(procedure: Procedure): void {
    if (hasEnded(procedure) || !this.isOpen(procedure)) return;
    const hasCalendar = this.#calendarsOf(procedure.devices).length > 0;
    const closes = hasCalendar ? this.now - (this.now % DAY) + WINDOW : Infinity;
    procedure.revertsUntil = Math.min(closes, procedure.until) + procedure.revertHours * HOUR;
  }

  /** A procedure may stop if one of its windows or its approval ends meanwhile. */
  moveTo(time: number): void {
    for (const procedure of this.procedures) {
      for (let end = this.now - (this.now % HOUR) + HOUR; end <= time; end += HOUR)
        procedure.isExcused ||= this.isOpen(procedure, end - 1) && !this.isOpen(procedure, end);
      procedure.isExcused ||= time >= procedure.until;
    }
    this.now = time;
  }

  /** `author` is absent for a rival plan and for an out-of-band change. */
  set(place: Place, value: string, author?: Procedure): void {
    this.running = { ...this.running, [place]: value };
    const isRead = Object.values(LEAF).some((leaf) => place.endsWith(` ${leaf}`));
    for (const each of this.procedures)
      each.isExcused ||= each !== author && isRead && each.devices.includes(deviceOf(place));
  }

  noteAction(procedure: Procedure, action: Action, device: string): void {
    if (action === "change") procedure.changed.add(device);
    if (action === "revert") procedure.changed.delete(device);
    else if (procedure.pauses[action] === "confirm") procedure.unconfirmed.add(device);
  }
}
