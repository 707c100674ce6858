/** The result of `tenure device test`: a verdict for each step, and the profile that the failed steps call for. */
import type { WriteRules } from "../device/profile/write-rules.ts";

export const TEST_STEPS = [
  "walk",
  "locks",
  "validation",
  "insert",
  "commit",
  "rollback",
  "confirm",
  "save",
  "restore",
  "save-restored",
] as const;
export type TestStepName = (typeof TEST_STEPS)[number];

/** The activities of a test, each with the step that fails if it throws. */
export const STEP_OF = {
  walk: "walk",
  "walk-report": "walk",
  locks: "locks",
  validation: "validation",
  commit: "commit",
  "commit-unconfirmed": "commit",
  "read-rollback": "rollback",
  confirm: "confirm",
  "read-confirm": "confirm",
  save: "save",
  "read-restored": "restore",
  "read-saved": "save-restored",
} as const satisfies Record<string, TestStepName>;
export type TestProbe = keyof typeof STEP_OF;

export type ProfileOverrides = Pick<WriteRules, "commitClass" | "validation" | "insertAttributes"> & {
  readonly locks?: Readonly<NonNullable<WriteRules["locks"]>>;
  readonly save?: "none";
};

export interface TestStep {
  readonly step: TestStepName;
  /** `unverified`: no read can show the result. `skipped`: the device does not offer it. `not-run`: the test ended before. */
  readonly verdict: "passed" | "failed" | "unverified" | "skipped" | "not-run";
  readonly detail: string;
  readonly overrides?: ProfileOverrides;
}

export interface TicketResult extends Pick<TestStep, "verdict" | "detail"> {
  readonly name: string;
}

/** The profile under which the device was tested. */
export interface TestedProfile {
  readonly name: string;
  readonly provider: string;
}

/** The indexes of a file of a walk, and of its next line. */
export interface WalkPosition {
  readonly file: number;
  readonly line: number;
}

export interface TestFindings {
  readonly steps: readonly TestStep[];
  readonly tested?: TestedProfile | undefined;
  readonly tickets?: readonly TicketResult[] | undefined;
  /** The digest of the recorded part, and where the walk goes on; or the digest of its report. */
  readonly walk?:
    | { readonly part?: string; readonly next?: WalkPosition | undefined; readonly report?: string }
    | undefined;
  /** Set if the plan can no longer be applied. */
  readonly ended?: "stale" | "expired";
  /** The fence refused the probe's write, so it was not sent. */
  readonly fenced?: boolean;
}

export interface TestReport {
  readonly passed: boolean;
  readonly steps: readonly TestStep[];
  readonly overrides: ProfileOverrides;
  /** Of a test on a spare port. */
  readonly tickets?: readonly TicketResult[];
  /** Absent in the reports of releases up to 0.13. */
  readonly notTried?: readonly string[];
  /** The digest of the report of its walk. */
  readonly walkReport?: string;
  /** A profile file with the overrides. Absent: there are none. */
  readonly profile?: { readonly name: string; readonly yaml: string };
}

function hasFailed(steps: readonly Pick<TestStep, "verdict">[]): boolean {
  return steps.some(({ verdict }) => verdict === "failed");
}

/** No later step needs an insert. */
export function endsTest(steps: readonly TestStep[]): boolean {
  return hasFailed(steps.filter(({ step }) => step !== "insert"));
}

/** Most steps run twice. A failure outweighs any other verdict; otherwise the later one counts. */
export function testReport(device: string, findings: readonly TestFindings[]): TestReport {
  const all = findings.flatMap(({ steps }) => steps);
  // Only a profile with `insertTest` has that step.
  const names = TEST_STEPS.filter(
    (name) => (name !== "insert" && name !== "walk") || all.some(({ step }) => step === name),
  );
  const steps = names.map((step): TestStep => {
    const results = all.filter((each) => each.step === step);
    const failure = results.find(({ verdict }) => verdict === "failed");
    return failure ?? results.at(-1) ?? { step, verdict: "not-run", detail: "" };
  });
  const overrides = steps.reduce<ProfileOverrides>((merged, step) => ({ ...merged, ...step.overrides }), {});
  const tested = findings.find((each) => each.tested !== undefined)?.tested;
  const rounds = findings.map(({ tickets = [] }) => tickets).filter((round) => round.length > 0);
  const tickets = rounds.find(hasFailed) ?? rounds.at(-1) ?? [];
  const walkReport = findings.find(({ walk }) => walk?.report !== undefined)?.walk?.report;
  const report = {
    passed: [...steps, ...tickets].every(({ verdict }) => verdict !== "failed" && verdict !== "not-run"),
    steps,
    overrides,
    notTried: untried(steps, tickets),
    ...(tickets.length > 0 && { tickets }),
    ...(walkReport !== undefined && { walkReport }),
  };
  if (tested === undefined || Object.keys(overrides).length === 0) return report;
  const name = derivedProfileName(tested.name, device);
  const fields = { kind: "device-profile", name, provider: tested.provider, extends: tested.name, ...overrides };
  const yaml = Object.entries(fields)
    .map(([field, value]) => `${field}: ${typeof value === "string" ? value : `[${value.join(", ")}]`}\n`)
    .join("");
  return { ...report, profile: { name, yaml } };
}

export function derivedProfileName(profile: string, device: string): string {
  return `${profile}-${device}`.toLowerCase().replace(/[^a-z0-9]+/gu, "-");
}

/** A failed walk ends a test before the steps that decide whether a device may be written. */
export function hasOnlyWalked({ steps }: TestReport): boolean {
  return hasFailed(steps.filter(({ step }) => step === "walk"));
}

function untried(steps: readonly TestStep[], tickets: readonly TicketResult[]): readonly string[] {
  const isLeftOut = ({ verdict }: TestStep | TicketResult): boolean => verdict === "skipped" || verdict === "not-run";
  const others = steps.some(({ step }) => step === "walk")
    ? "lines that the walk does not have"
    : "changes other than one leaf (on an IOS or EOS switch, use --port)";
  const otherChanges =
    tickets.length === 0
      ? [others]
      : ["other port settings", "changes outside the port (VLANs, port-channels, ACLs, AAA, routing)", "traffic"];
  return [
    ...steps.filter(isLeftOut).map(({ step }) => step),
    ...tickets.filter(isLeftOut).map(({ name }) => `ticket ${name}`),
    ...otherChanges,
    "loss of management access",
    "a reboot",
  ];
}

function resultLine({ name, verdict, detail }: TicketResult): string {
  return `  ${name.padEnd(13)}  ${verdict.padEnd(10)}  ${detail}`.trimEnd();
}

export function reportLines(device: string, report: TestReport): readonly string[] {
  const { passed, steps, tickets, notTried, profile } = report;
  const lines = [
    `Test of ${device}: ${passed ? "passed" : "failed"}`,
    ...steps.map((each) => resultLine({ ...each, name: each.step })),
    ...(tickets === undefined ? [] : ["Tickets:", ...tickets.map(resultLine)]),
    ...(report.walkReport === undefined
      ? []
      : [`For the report of the walk: tenure device test ${device} --plan PLAN --report FILE`]),
    ...(notTried === undefined ? [] : [`Not tried: ${notTried.join("; ")}.`]),
  ];
  if (profile === undefined) return lines;
  return [
    ...lines,
    "",
    `${device} needs these overrides. Save them as profiles/${profile.name}.yaml in the data directory:`,
    "",
    ...profile.yaml.split("\n"),
    `Restart tenure up, then run: tenure device set ${device} --profile ${profile.name} && tenure device test ${device}`,
  ];
}
