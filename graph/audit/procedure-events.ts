/** The audit events of a procedure that waits for a person. */
import type { AuditEvent } from "../../contract/api/identity/views.ts";
import { haltText, isHaltReason } from "../../contract/halt-reasons.ts";
import type { FactEntry } from "../journal/change-record.ts";

/** The code of a fact that reports a wait. The sequence number of the procedure's position tells one wait from the next. */
export function reportReason(reason: string, sequence: number): string {
  return `${reason}/${String(sequence)}`;
}

export function procedureEvent(fact: FactEntry): AuditEvent | undefined {
  const { plan: subject, type, holds, code: reason = "", message } = fact;
  if (type === "Confirmation")
    return { action: "procedure.waiting", result: "ok", subject, detail: `waits for a confirmation at ${message}` };
  const [code = ""] = reason.split("/");
  if (type !== "Unreverted" || !holds || !isHaltReason(code)) return undefined;
  // The first line has the names of the devices. A second warns of a lost partner.
  const [devices = "", ...warnings] = message.split("\n");
  const halt = `${haltText(code)}, and a temporary change is not reverted on ${devices.replaceAll(" ", ", ")}`;
  return {
    action: "procedure.unreverted",
    result: "failed",
    subject,
    code,
    detail: [halt, ...warnings].join("; "),
    devices,
  };
}
