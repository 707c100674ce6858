/** The steps of a week. Days are numbered from a Monday, and all steps of a day happen in its window. */
import type { Policy } from "../steps.ts";
import type { Table } from "../tables.ts";

/** By calendar, the days of the week that have a window. A calendar without an entry does not exist. */
export type Windows = Table<readonly number[]>;

/** Each change and each drift has a value of its own, so a write shows whose it is. */
export type Subject = { readonly service: string } | { readonly leaf: string; readonly devices: readonly string[] };

export interface ChangeStep {
  /** It is planned and approved. */
  readonly kind: "change";
  readonly subject: Subject;
  readonly policy: Policy;
  readonly carry: boolean;
  /** `--at`, in days from today. 0 is without it. */
  readonly startsIn: number;
  /** `--until`: the number of days on which it may be sent. */
  readonly lasts: number | undefined;
}

/** `pick` chooses among the unfinished changes, from the newest. */
export type WeekStep =
  | ChangeStep
  | { readonly kind: "down" | "up" | "pause" | "resume"; readonly device: string }
  /** `new-approver`: another person replaces the one member of the group that approves changes of `core`. */
  | { readonly kind: "prune" | "restore" | "lose-workflows" | "new-approver" }
  | { readonly kind: "drift"; readonly place: string; readonly isChecked: boolean }
  | { readonly kind: "wait"; readonly days: number }
  /** The server stops, and starts so many days later. It misses the windows in between. */
  | { readonly kind: "restart"; readonly days: number }
  /** Of all devices. It replaces the earlier freeze. */
  | { readonly kind: "freeze"; readonly startsIn: number; readonly days: number }
  /** `tenure freeze`, of all devices and beside any other freeze. */
  | { readonly kind: "start-freeze"; readonly startsIn: number; readonly days: number }
  /** `tenure freeze --end`, for the newest of those. */
  | { readonly kind: "end-freeze" }
  | { readonly kind: "except" | "cancel"; readonly pick: number };
