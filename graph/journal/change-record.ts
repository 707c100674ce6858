/** Journal records of a change, besides those of its plans and their approvals. */
import type { Digest } from "../canonical-json.ts";

/** How a change that reached only some devices has ended. Later revisions do not alter it. */
export interface EndEntry {
  readonly event: "ended";
  /** The id of the change, which is that of its first plan. */
  readonly plan: string;
  readonly status: "applied" | "cancelled";
  readonly reason?: string | undefined;
}

export type FactType =
  /** It needs a new approval. */
  | "Spoiled"
  /** Its approval expired before each device had it. */
  | "Overdue"
  /** The window of its pull request ended before it was approved. */
  | "Missed"
  /** Tenure does not plan it again, at all or for one device. */
  | "Stopped"
  /** A person has given it up. */
  | "Cancelled"
  /** Its workflow was lost. */
  | "Interrupted"
  /** Desired state has dropped a part that a device lacks: a resource that waited, or a write that was lost. */
  | "WriteDropped"
  /** Of a device that has applied it: no save has succeeded since. */
  | "Unsaved"
  /** Of a device that has applied it: it has lost the change. */
  | "Lost"
  /** Of an approver: the message is the digest of the earlier plan or the preview that this person saw. */
  | "ReviewedAs"
  /** Of a calendar: the plan is exempt from it. The code is the right by which that was granted. */
  | "CalendarException"
  /** Other plans may send its changes. The code counts the approvals that this covers. */
  | "HoldLifted"
  /** Of a procedure: the document has its position. */
  | "Progress"
  /** Of a procedure that has halted: the message has the names of the devices, separated by spaces. */
  | "Unreverted"
  /** Of a procedure that waits for a person: the message names the step. */
  | "Confirmation"
  /** Its lasting approval, given under 0.28 to 0.30, outlasts a pause. */
  | "OutlastsPause";

/** What is known of a plan besides its state. A later entry with the same plan, subject and type replaces it. */
export interface FactEntry {
  readonly event: "fact";
  readonly plan: string;
  /** A device's id, a calendar's name or an approver's key. Absent if it concerns the whole plan. */
  readonly about?: string | undefined;
  readonly type: FactType;
  /** False if it was true once. */
  readonly holds: boolean;
  readonly message: string;
  readonly code?: string | undefined;
  readonly document?: Digest | undefined;
}

export type ChangeEntry = EndEntry | FactEntry;

export type FactKey = Pick<FactEntry, "plan" | "about" | "type">;

export function factId({ plan, about = "", type }: FactKey): string {
  return `${plan}|${about}|${type}`;
}

/** Equal for two entries if the later one replaces the earlier. */
export function changeEntryId(entry: ChangeEntry): string {
  return entry.event === "fact" ? factId(entry) : entry.plan;
}
