/** The events of plans and procedures, written for the person who acts next. */
import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { WebhookEvent, WebhookEventType } from "../../../contract/api/system/webhooks.ts";
import { PlanState } from "../../../contract/plan-state.ts";
import { clipped, counted } from "../../../plan/text/value-text.ts";
import { PLAN_SAVED, PLAN_SAVE_WAIVED } from "../../inventory/transactions/save-state.ts";
import type { PlanNews } from "./plan-news.ts";

export const NEEDS_APPROVAL = "change.needs-approval";
export const NEEDS_ATTENTION = "change.needs-attention";
export const DROPPED = "change.dropped";

export interface Announcement {
  readonly type: WebhookEventType;
  readonly sentence: string;
  /** The path of its page in the console. */
  readonly page: string;
  /** For a reader who gets no link. */
  readonly command?: string | undefined;
  readonly data: WebhookEvent["data"];
}

const TYPES: Readonly<Record<string, WebhookEventType>> = {
  "plan.waiting": "plan.waiting",
  "plan.applied": "plan.applied",
  [PLAN_SAVED]: "plan.applied",
  [PLAN_SAVE_WAIVED]: "plan.applied",
  "plan.missed": "plan.failed",
  "plan.spoiled": "plan.spoiled",
  "plan.overdue": "plan.overdue",
  "procedure.waiting": "procedure.waiting",
  "procedure.unreverted": "procedure.unreverted",
};

const LONGEST = { title: 150, comment: 150, cause: 400 } as const;
const NAMED_IN_TEXT = 3;
const NAMED_IN_DATA = 20;

/** Undefined unless the entry may be an event of the plan in its subject. */
export function planEventType({ action, result, record }: AuditEntry): WebhookEventType | undefined {
  if (action === NEEDS_APPROVAL) return "plan.waiting";
  if (action === NEEDS_ATTENTION) return "plan.spoiled";
  if (action === DROPPED) return "plan.failed";
  if (record === undefined && action !== PLAN_SAVED && action !== PLAN_SAVE_WAIVED) return undefined;
  return TYPES[action] ?? (result === "failed" ? "plan.failed" : undefined);
}

/** Without `news`, the event only names the plan. */
export function planAnnouncement(entry: AuditEntry, news: PlanNews | undefined): Announcement | undefined {
  const recorded = planEventType(entry);
  if (recorded === undefined) return undefined;
  // PLAN_SAVED follows once the change is applied.
  const type = recorded === "plan.applied" && news?.isAtRisk === true ? "plan.failed" : recorded;
  // If such a plan needs a person after all, NEEDS_APPROVAL follows.
  if (entry.action === "plan.waiting" && news?.expectsApprovals === true) return undefined;
  const { subject: plan = "" } = entry;
  const short = news && shortened(news);
  return {
    type,
    sentence: short === undefined ? `Plan ${plan}: ${entry.action}.` : sentenceOf(type, short),
    page: `plans/${plan}`,
    command: commandFor(type, plan),
    data: { ...(short && changeFields(short)), ...typeFields(type, entry, news), plan },
  };
}

/** False if the reader of a chat has nothing to do or to learn: Tenure goes on by itself, or another event says it. */
export function isForPeople(type: WebhookEvent["type"], news: PlanNews): boolean {
  const { state, status, part, cause, isStillCollecting } = news;
  switch (type) {
    case "plan.waiting":
      return state === PlanState.waiting && (cause !== undefined || !isStillCollecting);
    case "plan.applied":
      return part === undefined;
    case "plan.spoiled":
      return status === "needs-attention";
    case "plan.failed":
      // `plan.spoiled` follows.
      if (news.isAtRisk === true && status === "needs-attention") return false;
      if (part === "late") return status === "needs-attention";
      // A stale plan is made again, or `plan.spoiled` follows.
      return part === undefined && state !== PlanState.stale;
    default:
      return true;
  }
}

function shortened(news: PlanNews): PlanNews {
  const { title, comment, cause } = news;
  return {
    ...news,
    title: clipped(title, LONGEST.title),
    comment: comment && clipped(comment, LONGEST.comment),
    cause: cause && clipped(cause, LONGEST.cause),
  };
}

function sentenceOf(type: WebhookEventType, news: PlanNews): string {
  const { requestedBy, author, title, devices, comment, cause } = news;
  const person = requestedBy ?? author;
  const named = devices.length > NAMED_IN_TEXT ? [counted(devices.length, "device")] : devices;
  const change = [title, ...named, comment].filter(Boolean).join(", ");
  if (type === "plan.applied") return `${appliedText(person, news)}: ${change}`;
  if (type.startsWith("procedure.")) return `${person}'s procedure ${cause ?? ""}: ${change}`;
  const opening = type === "plan.waiting" ? `${person} asks for approval` : `${person}'s change ${verdictOf(news)}`;
  return cause === undefined ? `${opening}: ${change}` : `${opening}: ${change}. Cause: ${cause}`;
}

/** One step or one late device is not the whole change. */
function appliedText(person: string, { part, status }: PlanNews): string {
  if (part === "step") return `A step of ${person}'s procedure is applied`;
  if (part === undefined && status === "pending") return `${person}'s change is pending, because a resource waits`;
  return part === "late" ? `${person}'s change has reached another device` : `${person}'s change is applied`;
}

/** After a failure, the status says whether somebody must act. */
function verdictOf({ status, isAtRisk }: PlanNews): string {
  if (isAtRisk === true && status === "applying") return "has a step that is not saved";
  switch (status) {
    case "needs-attention":
      return "needs attention";
    case "needs-approval":
      return "needs a new approval";
    case "pending":
      return "is pending, and Tenure keeps trying";
    default:
      return `could not be applied at first, and is now ${status}`;
  }
}

function commandFor(type: WebhookEventType, plan: string): string | undefined {
  if (type === "plan.applied") return undefined;
  return type === "plan.waiting" ? `tenure approve ${plan}` : `tenure plan show ${plan}`;
}

function changeFields(news: PlanNews): WebhookEvent["data"] {
  const { change, status, author, requestedBy, title, comment, devices, cause } = news;
  const named = { devices: devices.slice(0, NAMED_IN_DATA).join(" "), deviceCount: String(devices.length) };
  return { change, status, author, requestedBy, title, comment, ...named, cause };
}

function typeFields(type: WebhookEventType, entry: AuditEntry, news: PlanNews | undefined): WebhookEvent["data"] {
  const { action, code: reason } = entry;
  switch (type) {
    case "plan.waiting":
      return { state: PlanState.waiting, digest: news?.digest ?? entry.digest, author: news?.author ?? entry.actor };
    case "plan.failed":
      if (action === "plan.missed") return { state: PlanState.waiting, reason: "window-missed" };
      if (action === DROPPED) return { state: PlanState.partial, reason: "dropped" };
      if (planEventType(entry) === "plan.applied") return { state: PlanState.applied, reason: "not-saved" };
      return { state: action.replace("plan.", ""), reason };
    case "procedure.waiting":
      return {};
    case "procedure.unreverted":
      return { reason, devices: entry.devices };
    default:
      return { state: type.replace("plan.", "") };
  }
}
