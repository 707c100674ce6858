import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { WebhookEvent } from "../../../contract/api/system/webhooks.ts";

/** Events carry no comments, device messages or configuration, because receivers such as chat rooms have many readers. */
export function webhookEvent(entry: AuditEntry, publicUrl: string | undefined): WebhookEvent | undefined {
  const { action, result, record, subject = "", detail = "", time: timestamp } = entry;
  if (entry.violations !== undefined) return violationEvent(entry, entry.violations, publicUrl);
  if (entry.origin !== undefined) return originEvent(entry, entry.origin, publicUrl);
  if (entry.version !== undefined) return changeEvent(entry, entry.version, publicUrl);
  if (record === undefined) return undefined;
  const event = (type: WebhookEvent["type"], sentence: string, data: WebhookEvent["data"]): WebhookEvent => {
    const url = publicUrl && `${publicUrl}/console/${type === "device.drift" ? "devices" : "plans"}/${subject}`;
    return { type, timestamp, text: url === undefined ? sentence : `${sentence} ${url}`, data: { ...data, url } };
  };
  const plan = { plan: subject, state: action.replace("plan.", "") };
  switch (action) {
    case "device.drift":
      return event(action, `${subject} differs from its desired configuration.`, { device: subject });
    case "plan.waiting":
      return event(action, `Plan ${subject} is waiting for approval.`, {
        ...plan,
        digest: entry.digest,
        author: entry.actor,
      });
    case "plan.applied":
      return event(action, `Plan ${subject} was applied.`, plan);
    case "plan.spoiled":
      return event(action, `The approved change of plan ${subject} cannot be applied as approved.`, plan);
    case "plan.overdue":
      return event(action, `The approval of plan ${subject} expired before each device had its change.`, plan);
    case "procedure.waiting":
      return event(action, `Procedure ${subject} ${detail}.`, { plan: subject });
    case "procedure.unreverted":
      return event(action, `Procedure ${subject} ${detail}.`, {
        plan: subject,
        reason: entry.code,
        devices: entry.devices,
      });
    case "plan.missed":
      return event("plan.failed", `Plan ${subject} missed the maintenance window of its pull request.`, {
        plan: subject,
        state: "waiting",
        reason: "window-missed",
      });
    default:
      if (entry.code === "window-missed")
        return event("plan.failed", `Plan ${subject} missed its maintenance window: ${plan.state}.`, {
          ...plan,
          reason: entry.code,
        });
      return result === "failed"
        ? event("plan.failed", `Plan ${subject} did not succeed: ${plan.state}.`, plan)
        : undefined;
  }
}

function changeEvent(
  { detail = "", time: timestamp }: AuditEntry,
  { name: device, version, since, author, added, removed }: NonNullable<AuditEntry["version"]>,
  publicUrl: string | undefined,
): WebhookEvent {
  const url = publicUrl && `${publicUrl}/console/devices/${device}`;
  const text = `Running configuration of ${device}: ${detail}.${url === undefined ? "" : ` ${url}`}`;
  const who = {
    authorKind: author.kind,
    author: author.kind === "unknown" ? undefined : author.user,
    plan: author.kind === "plan" ? author.plan : undefined,
  };
  const size = { added: added?.toString(), removed: removed?.toString() };
  const data = { device, version: String(version), since, ...who, ...size, url };
  return { type: "device.changed", timestamp, text, data };
}

function violationEvent(
  { subject: rule = "", detail = "", time: timestamp }: AuditEntry,
  { severity, count, devices, revision }: NonNullable<AuditEntry["violations"]>,
  publicUrl: string | undefined,
): WebhookEvent {
  const url = publicUrl && `${publicUrl}/console/compliance`;
  const text = `Compliance rule ${rule} (${severity}): ${detail}.${url === undefined ? "" : ` ${url}`}`;
  const data = { rule, severity, count: String(count), devices, revision: String(revision), url };
  return { type: "compliance.violation", timestamp, text, data };
}

function originEvent(
  { subject: origin = "", detail = "", time: timestamp }: AuditEntry,
  { state, commit, unapplied, unappliedCount, services, serviceCount, definitions }: NonNullable<AuditEntry["origin"]>,
  publicUrl: string | undefined,
): WebhookEvent {
  const url = publicUrl && `${publicUrl}/console/`;
  const text = `Origin ${origin}: ${detail}.${url === undefined ? "" : ` ${url}`}`;
  const lists = { unapplied: unapplied.join(" "), services: services.join(" "), definitions: definitions.join(" ") };
  const counts = { unappliedCount: String(unappliedCount), serviceCount: String(serviceCount) };
  return { type: "origin.changed", timestamp, text, data: { origin, state, commit, ...lists, ...counts, url } };
}
