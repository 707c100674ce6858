/** The audit events that journal records and running versions stand for. */
import type { AuditEntry, AuditEvent } from "../../contract/api/identity/views.ts";
import { PlanState } from "../../contract/plan-state.ts";
import type { PlanEntry } from "../journal/plan-record.ts";
import type { JournalEntry } from "../journal/record.ts";
import { sourceOf } from "../../contract/decision-source.ts";
import type { RunningVersion } from "../../contract/api/running/views.ts";
import { authorText, changeText } from "../../contract/version-labels.ts";
import { isWindowLost } from "../../contract/lost-window.ts";
import type { Reason } from "../../plan/review/reason.ts";
import { factOfCondition } from "../upgrade/changes.ts";
import type { FactEntry } from "../journal/change-record.ts";
import { procedureEvent } from "./procedure-events.ts";

export const DRIFT = "device.drift";
export const IN_SYNC = "device.in-sync";

const FAILED_STATES: ReadonlySet<PlanState> = new Set([
  PlanState.partial,
  PlanState.aborted,
  PlanState.stale,
  PlanState.expired,
  PlanState.failed,
]);

export function journalEvent({ kind, body }: JournalEntry): AuditEvent | undefined {
  const result = "ok";
  switch (kind) {
    case "plan":
      return planEvent(body);
    case "approval": {
      const { approver: actor, plan: subject, digest, comment, teamsOnly, groups = [] } = body;
      const limit = `for team ${groups.join(", ")} only${comment === undefined ? "" : `: ${comment}`}`;
      const said = teamsOnly ? limit : comment;
      const carried = `carried over from plan ${body.carriedFrom ?? ""}${said === undefined ? "" : `: ${said}`}`;
      const detail = body.carriedFrom === undefined ? said : carried;
      return { action: "plan.approve", result, actor, subject, digest, detail, ...sourceOf(body) };
    }
    case "refusal": {
      const { what, actor, plan: subject, code, message: detail } = body;
      return { action: `plan.${what}`, result: "refused", actor, subject, code, detail, ...sourceOf(body) };
    }
    case "revision": {
      const { cause, actor, revision } = body;
      const subject = "plan" in cause ? cause.plan : undefined;
      const detail = `revision ${revision}${subject === undefined ? ", without approval" : ""}`;
      return {
        action: `revision.${cause.kind}`,
        result,
        actor,
        subject,
        detail,
        ...("commit" in cause && { commit: cause.commit }),
      };
    }
    case "device":
      return {
        action: "device.recorded",
        result,
        actor: body.actor,
        subject: body.device.name,
        detail: body.changes ?? body.device.state,
      };
    case "change":
      if (body.event === "fact") return factEvent(body);
      return { action: `change.${body.status}`, result, subject: body.plan, detail: body.reason };
    case "condition": {
      const fact = factOfCondition(body);
      return fact && factEvent(fact);
    }
    case "prune":
      return { action: "history.pruned", result, actor: body.actor, detail: `before ${body.before}` };
    default:
      return undefined;
  }
}

const MARK_ACTIONS: Readonly<Record<string, string>> = {
  Spoiled: "plan.spoiled",
  Overdue: "plan.overdue",
  Missed: "plan.missed",
};

function factEvent(fact: FactEntry): AuditEvent | undefined {
  const { plan: subject, type, message: detail } = fact;
  const action = MARK_ACTIONS[type];
  return action === undefined ? procedureEvent(fact) : { action, result: "failed", subject, detail };
}

function planEvent(entry: PlanEntry): AuditEvent {
  const result = FAILED_STATES.has(entry.state) ? "failed" : "ok";
  const action = `plan.${entry.state}`;
  if (entry.event === "state")
    return {
      action,
      result,
      actor: entry.actor,
      subject: entry.plan,
      ...windowCode(entry.reasons),
      detail: entry.reason ?? entry.comment,
      ...sourceOf(entry),
    };
  const { author: actor, agent, plan: subject, digest } = entry.plan;
  const created = { result, actor, agent, subject, digest } as const;
  if (entry.state === PlanState.applied) return { action: "plan.empty", ...created };
  // A step gets the approvals of its procedure. If it does not, `plan.spoiled` follows.
  return { action: entry.plan.step === undefined ? action : "plan.step", ...created };
}

function windowCode(reasons: readonly Reason[] = []): Pick<AuditEvent, "code"> {
  return reasons.some(isWindowLost) ? { code: "window-missed" } : {};
}

/** The device that a revision without a plan changes, if it is only one, as in an import. */
export function unplannedDevice({ kind, body }: JournalEntry): string | undefined {
  return kind === "revision" && !("plan" in body.cause) && body.devices.length === 1 ? body.devices[0] : undefined;
}

/** Defined if the record is the result of comparing a device with its desired configuration. */
export function syncResult({
  kind,
  body,
}: JournalEntry): { readonly device: string; readonly hasDrift: boolean } | undefined {
  if (kind !== "condition" || body.type !== "InSync" || body.subject.kind !== "device") return undefined;
  return body.status === "unknown" ? undefined : { device: body.subject.id, hasDrift: body.status === "false" };
}

/** A user that the device names is not one of Tenure's, so it is no `actor`. */
export function versionEntry(version: RunningVersion): Omit<AuditEntry, "id"> {
  const { time, name: subject, author } = version;
  const detail = `version ${String(version.version)}, ${changeText(version)}, author: ${authorText(author)}`;
  const actor = author.kind === "plan" ? author.user : undefined;
  return { time, action: "device.changed", result: "ok", actor, subject, detail, version };
}
