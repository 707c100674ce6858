/** What the overview counts. Each count links to the list of exactly those objects. */
import type { ComplianceReport } from "../../../contract/api/compliance/views.ts";
import type { PlanSummary } from "../../../contract/api/plans/views.ts";
import type { DevicesNotInGit } from "../../../contract/api/system/origins.ts";
import type { StatusView } from "../../../contract/api/system/views.ts";
import type { StatusName } from "../../../plan/lifecycle/status.ts";
import { hasResult } from "../compliance/results.tsx";
import { deviceStates } from "../devices/device-status.tsx";

/** A member is undefined while it is not known. */
export interface NetworkFacts {
  readonly status: StatusView | undefined;
  readonly git: DevicesNotInGit | undefined;
  readonly compliance: ComplianceReport | undefined;
  readonly unfinished: readonly PlanSummary[] | undefined;
}

export interface Counter {
  readonly label: string;
  readonly noun: string;
  readonly tone: "good" | "busy" | "warn" | "bad";
  readonly to: string;
  readonly of: (facts: NetworkFacts) => readonly unknown[] | undefined;
}

function devices(label: string, state: string, tone: Counter["tone"] = "warn"): Counter {
  const of: Counter["of"] = ({ status }) => status?.devices.filter((device) => deviceStates(device).includes(state));
  return { label, noun: "device", tone, to: `/devices?state=${state}`, of };
}

function rules(label: string, result: string, tone: Counter["tone"] = "warn"): Counter {
  const of: Counter["of"] = ({ compliance }) => compliance?.rules.filter(({ counts }) => hasResult(counts, result));
  return { label, noun: "rule", tone, to: `/compliance?result=${result}`, of };
}

function services(label: string, state: "inconsistent" | "outdated" | "waiting" | "paused"): Counter {
  const of: Counter["of"] = ({ status }) => status?.[`${state}Services`];
  return { label, noun: "service", tone: state === "waiting" ? "busy" : "warn", to: `/services?state=${state}`, of };
}

function changes(label: string, status: StatusName, tone: Counter["tone"]): Counter {
  const of: Counter["of"] = ({ unfinished }) => unfinished?.filter(({ change }) => change?.status === status);
  return { label, noun: "change", tone, to: `/plans?status=${status}`, of };
}

export const COUNTERS: readonly Counter[] = [
  devices("Unreachable", "unreachable", "bad"),
  devices("Drifted", "drift"),
  { label: "Not in Git", noun: "device", tone: "warn", to: "/devices?state=not-in-git", of: ({ git }) => git?.devices },
  rules("Not compliant", "fail", "bad"),
  devices("Quarantined", "quarantined", "bad"),
  devices("Read failed", "read-failed", "bad"),
  devices("Not saved", "not-saved"),
  devices("Not checked for drift", "unchecked"),
  devices("Not imported", "not-imported"),
  devices("Paused", "paused"),
  rules("Compliance unknown", "unknown"),
  rules("Violations waived", "waived"),
  services("Inconsistent", "inconsistent"),
  services("Outdated", "outdated"),
  services("Waiting", "waiting"),
  services("Paused", "paused"),
  changes("Needs attention", "needs-attention", "bad"),
  changes("Needs approval", "needs-approval", "busy"),
];

/** Says nothing of what is unknown, or not checked at all. */
export function goodNews({ status, git, compliance }: NetworkFacts): readonly string[] {
  const { devices: all = [], origins = [] } = status ?? {};
  const inSync = all.filter((device) => deviceStates(device).includes("in-sync")).length;
  const isInGit = origins.length > 0 && origins.every(({ state }) => state === "up-to-date");
  const { pass = 0, fail = 0, unknown = 0, waived = 0 } = compliance?.totals ?? {};
  const share =
    inSync === all.length ? "Every device is" : `${inSync} of ${all.length} devices ${inSync === 1 ? "is" : "are"}`;
  return [
    ...(inSync > 0 ? [`${share} in sync.`] : []),
    ...(isInGit && git?.devices.length === 0 ? ["Git is up to date."] : []),
    ...(pass > 0 && fail + unknown + waived === 0 ? ["The devices meet every compliance rule."] : []),
  ];
}
