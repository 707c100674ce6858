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

function subjectText(check: CheckSubject): string {
  switch (check.kind) {
    case "stay-up":
      return `${KIND_NOUNS[check.of]}s stay up${check.except.length === 0 ? "" : `, except ${check.except.join(", ")}`}`;
    case "status":
      return `${KIND_NOUNS[check.of]} ${check.id} is ${check.state}`;
    case "path":
      return `${check.condition} at ${check.path}`;
  }
}
