import { z } from "zod";
import { strings } from "../common.ts";
import { deviceReads } from "../queries/views.ts";
import type { Output } from "../schema.ts";

const waiver = z.object({
  devices: strings,
  path: z.string().optional(),
  reason: z.string(),
  expires: z.string(),
  revision: z.int().optional().describe("The revision that gave it its present form. Absent if that was pruned."),
  approvers: strings.optional().describe("Of that revision. Absent if they are not known, and with `detail=counts`."),
});

const violation = z
  .object({
    path: z.string(),
    text: z.string().describe("The value on one line."),
    message: z.string(),
    owners: strings,
    introduced: z
      .object({
        revision: z.int(),
        time: z.string().optional(),
        cause: z.string().optional().describe("The kind of the revision's cause, such as `import`."),
        plan: z.string().optional(),
        author: z.string().optional(),
        agent: z.string().optional().describe("The agent that proposed the change."),
        requestedBy: z.string().optional().describe("The author of the pull request."),
        title: z.string().optional().describe("The title of the pull request."),
        approvers: strings,
        beforeRule: z.literal(true).optional().describe("The rule was added or changed later."),
      })
      .optional()
      .describe("The revision since which it has violated the rule without interruption. Absent if that is not known."),
    untraced: z
      .object({
        reason: z.enum(["pruned", "limit", "not-evaluated"]),
        since: z.int().describe("It has violated the rule at least since this revision."),
      })
      .optional()
      .describe("Why `introduced` is absent."),
    waiver: waiver.optional().describe("The waiver that covers it. A waived violation does not fail its device."),
  })
  .meta({ id: "ComplianceViolation" });
export type ViolationView = Output<typeof violation>;

const deviceResult = z.object({
  device: z.string(),
  version: z.int().optional().describe("With `running`: the version that was checked."),
  readAt: z.string().optional().describe("When the device was last seen with that version."),
  result: z.enum(["pass", "fail", "not-applicable", "unknown"]),
  reason: z.string().optional().describe("Why the result is `not-applicable` or `unknown`."),
  violations: z.array(violation),
  omitted: z.int().optional().describe("The number of violations that were left out."),
});
export type DeviceResultView = Output<typeof deviceResult>;

const counts = z.object({ pass: z.int(), fail: z.int(), notApplicable: z.int(), unknown: z.int(), waived: z.int() });
export type ComplianceCounts = Output<typeof counts>;

export const ruleView = z
  .object({
    name: z.string(),
    description: z.string().optional(),
    severity: z.enum(["error", "warning"]),
    devices: strings,
    path: z.string().optional(),
    resource: z.string().optional(),
    lines: z.string().optional(),
    forbidden: z.boolean().optional(),
    having: z.string().optional(),
    noOther: z.string().optional(),
    condition: z.string().optional(),
    where: z.string().optional(),
    required: z.boolean().optional(),
    unique: z.boolean(),
    uniqueBy: z.string().optional(),
    shared: z.string().optional(),
    waivers: z.array(waiver),
    fix: z
      .object({ definition: z.string().optional() })
      .optional()
      .describe("Present if a fix can be requested: from this definition, or else from `lines`."),
  })
  .meta({ id: "ComplianceRule" });
export type RuleView = Output<typeof ruleView>;

export const complianceReport = z
  .object({
    revision: z.int(),
    time: z.string().describe("The time against which the expiry of waivers was checked."),
    timeDoubt: z.string().optional().describe("Why `at` may have selected the wrong revision."),
    revisionTime: z.string().optional().describe("When the revision was made."),
    selector: z.string().optional(),
    devices: z.int().optional().describe("The number of selected devices."),
    reads: deviceReads,
    totals: counts,
    rules: z.array(z.object({ rule: ruleView, counts, results: z.array(deviceResult) })),
    drifted: strings.describe("Devices whose running configuration differs from the desired one that was checked."),
    unverified: strings
      .optional()
      .describe("Devices with no drift check of the desired configuration that was checked."),
  })
  .meta({ id: "ComplianceReport" });
export type ComplianceReport = Output<typeof complianceReport>;
