import type { CheckSubject, HealthCheck, MonitoredKind } from "../documents/health-check.ts";

export const KIND_NOUNS: Readonly<Record<MonitoredKind, string>> = { Interface: "interface", BGPPeer: "BGP session" };

/** A health check as the approver reads it. */
export function checkText(check: HealthCheck): string {
  const terms = [
    ...(check.service === undefined ? [] : [`service ${check.service}`]),
    ...(check.delaySeconds === 0 ? [] : [`delay ${String(check.delaySeconds)}s`]),
    `settle ${String(check.settleSeconds)}s`,
    ...((check.holdSeconds ?? 0) > check.delaySeconds ? [`hold ${String(check.holdSeconds)}s`] : []),
  ];
  return `Health check: ${subjectText(check)} (${terms.join(", ")})`;
}

function exceptText(ids: readonly string[]): string {
  return ids.length === 0 ? "" : `, except ${ids.join(", ")}`;
}

function subjectText(check: CheckSubject): string {
  switch (check.kind) {
    case "stay-up":
      return `${KIND_NOUNS[check.of]}s stay up${exceptText(check.except)}`;
    case "prefixes":
      return check.id === undefined
        ? `BGP sessions keep ${String(check.percent)}% of their accepted prefixes${exceptText(check.except)}`
        : `BGP session ${check.id} keeps ${String(check.percent)}% of its accepted prefixes`;
    case "status":
      return `${KIND_NOUNS[check.of]} ${check.id} is ${check.state}`;
    case "path":
      return `${check.condition} at ${check.path}`;
  }
}
