import type { AuditEntry } from "../../../contract/api/identity/views.ts";
import type { WebhookEvent } from "../../../contract/api/system/webhooks.ts";
import { inertText } from "./inert-text.ts";
import { type Announcement, planAnnouncement } from "./plan-event.ts";
import type { PlanNews } from "./plan-news.ts";

/** `news` is about the plan in the entry's subject. */
export function webhookEvent(
  entry: AuditEntry,
  publicUrl: string | undefined,
  news?: PlanNews,
): WebhookEvent | undefined {
  const announcement = announcementOf(entry, news);
  if (announcement === undefined) return undefined;
  const { type, sentence, page, command, data } = announcement;
  const url = publicUrl && `${publicUrl}/console/${page}`;
  const next = url ?? (command && `Run: ${command}`);
  const line = `${inertText(sentence).replace(/\.$/u, "")}.`;
  return { type, timestamp: entry.time, text: next === undefined ? line : `${line} ${next}`, data: { ...data, url } };
}

function announcementOf(entry: AuditEntry, news: PlanNews | undefined): Announcement | undefined {
  if (entry.violations !== undefined) return newViolations(entry, entry.violations);
  if (entry.origin !== undefined) return changedOrigin(entry, entry.origin);
  if (entry.version !== undefined) return newVersion(entry, entry.version);
  if (entry.action === "device.drift" && entry.record !== undefined) return newDrift(entry);
  return planAnnouncement(entry, news);
}

function newDrift({ subject: device = "" }: AuditEntry): Announcement {
  const sentence = `${device} differs from its desired configuration`;
  const command = `tenure drift ${device}`;
  return { type: "device.drift", sentence, page: `devices/${device}`, command, data: { device } };
}

function newVersion(
  { detail = "" }: AuditEntry,
  { name: device, version, since, author, added, removed }: NonNullable<AuditEntry["version"]>,
): Announcement {
  const sentence = `Running configuration of ${device}: ${detail}`;
  const who = {
    authorKind: author.kind,
    author: author.kind === "unknown" ? undefined : author.user,
    plan: author.kind === "plan" ? author.plan : undefined,
  };
  const size = { added: added?.toString(), removed: removed?.toString() };
  const data = { device, version: String(version), since, ...who, ...size };
  return { type: "device.changed", sentence, page: `devices/${device}`, data };
}

function newViolations(
  { subject: rule = "", detail = "" }: AuditEntry,
  { severity, count, devices, revision }: NonNullable<AuditEntry["violations"]>,
): Announcement {
  const sentence = `Compliance rule ${rule} (${severity}): ${detail}`;
  const data = { rule, severity, count: String(count), devices, revision: String(revision) };
  return { type: "compliance.violation", sentence, page: "compliance", data };
}

function changedOrigin(
  { subject: origin = "", detail = "" }: AuditEntry,
  { state, commit, unapplied, unappliedCount, services, serviceCount, definitions }: NonNullable<AuditEntry["origin"]>,
): Announcement {
  const lists = { unapplied: unapplied.join(" "), services: services.join(" "), definitions: definitions.join(" ") };
  const counts = { unappliedCount: String(unappliedCount), serviceCount: String(serviceCount) };
  const data = { origin, state, commit, ...lists, ...counts };
  return { type: "origin.changed", sentence: `Origin ${origin}: ${detail}`, page: "", data };
}
