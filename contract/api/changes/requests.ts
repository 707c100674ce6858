import { z } from "zod";
import { DURATION_FORM, parseDuration } from "../../../model/duration.ts";
import { amountForm, isAmount } from "../../../plan/rollout/rollout.ts";
import {
  checkListSchema,
  checkTimingSchema,
  expectGainSchema,
  expectLossSchema,
} from "../../../services/documents/checks/check-spec.ts";
import type { Output } from "../schema.ts";

const text = z.string().min(1);

export const duration = z.string().refine((each) => parseDuration(each) !== undefined, `expected ${DURATION_FORM}`);

const amount = (least: number) =>
  z.union([z.number(), z.string()]).refine((value) => isAmount(value, least), amountForm(least));

const rollout = z.strictObject({
  canary: z
    .union([z.array(text.max(256)).min(1).max(100), amount(1)])
    .optional()
    .describe("Names and selectors, or a number or percentage of devices."),
  batchSize: amount(1).optional().describe("A number or percentage of devices."),
  batchWait: duration.optional().describe("A duration such as `5m`."),
  maxFailures: amount(0).optional(),
});

export const credentials = z
  .string()
  .regex(/^((env|file|command):.|agent:)/, "expected env:PREFIX, file:PATH, command:PATH or agent:[USER]");

const TIME_FORMS = "`sat 22:00` or `2030-01-31 22:00` in the server's zone, a time with an offset, or `+2h`";

export const windowShape = {
  at: z.string().max(100).optional().describe(`The start of the window: ${TIME_FORMS}.`),
  until: z.string().max(100).optional().describe("The end of the window. No change is sent after it."),
};

/** The fields that every planning request takes. */
export const permissionsShape = {
  ...windowShape,
  title: z.string().trim().min(1).max(120).optional(),
  comment: z.string().trim().min(1).max(1000).optional(),
  unrelated: z.enum(["refuse", "allow"]).optional(),
  managementPath: z.literal("allow").optional(),
  unmatchedLines: z.literal("allow").optional(),
  allowDeleteUnmanaged: z.array(text).max(200).optional(),
  nextCredentials: credentials
    .optional()
    .describe("Verifies with these credentials, and switches each written device to them. Needs the role admin."),
  rollout: rollout.optional(),
  checks: checkListSchema.optional(),
  expectLoss: expectLossSchema.optional(),
  expectGain: expectGainSchema.optional(),
  checkTiming: checkTimingSchema.optional(),
  noCheck: z.literal(true).optional().describe("Turns the default state check off."),
  serviceChecks: z.enum(["run", "skip"]).optional().describe("`skip` leaves out the checks that services define."),
};
export type PlanPermissions = Output<z.ZodObject<typeof permissionsShape>>;

export const changeOptionsShape = {
  mode: z
    .enum(["plan", "preview", "record"])
    .describe("`preview` only compiles. `record` changes the desired configuration and writes to no device."),
  policy: z.enum(["all-or-nothing", "per-device"]).optional(),
  includeDrift: z.enum(["include", "leave"]).optional(),
  ...permissionsShape,
};
export const repairShape = {
  repair: z
    .union([z.boolean(), z.array(text).min(1).max(10_000)])
    .optional()
    .describe(
      "The services whose overrides and known drift are corrected: all, none, or these. The default is all, or none with `directories`. Without it, a put or an upgrade keeps overrides.",
    ),
  allTargets: z.boolean().optional().describe("Also read and correct the devices on which nothing changes."),
};

export const changeOptions = z.strictObject(changeOptionsShape);
export type ChangeOptions = Output<typeof changeOptions>;

export const rollbackRequest = z.strictObject({
  to: z.number().int().min(1, "a revision number of 1 or higher"),
  devices: z.array(text).min(1).optional().describe("Names, ids or selectors. The default is all devices."),
  ...changeOptionsShape,
});
export type RollbackRequest = Output<typeof rollbackRequest>;

const review = z
  .literal(true)
  .optional()
  .describe("With `preview`: also read the devices, and give the submission the review that its plan would have.");

export const restoreRequest = z.strictObject({
  version: z.number().int().min(1).describe("A version of the device's running configuration."),
  mode: changeOptionsShape.mode,
  review,
  ...permissionsShape,
});
export type RestoreRequest = Output<typeof restoreRequest>;

export const decommissionRequest = z.strictObject({
  devices: z.array(text).min(1).describe("Names, ids or selectors."),
  title: permissionsShape.title,
  comment: permissionsShape.comment,
  ...windowShape,
});
export type DecommissionRequest = Output<typeof decommissionRequest>;

const insert = z.discriminatedUnion("where", [
  z.strictObject({ where: z.enum(["first", "last"]) }),
  z.strictObject({ where: z.enum(["before", "after"]), anchor: z.string() }),
]);

const file = z.strictObject({ name: text, text: z.string() });

export const loadShape = {
  file,
  also: z
    .array(z.strictObject({ devices: z.array(text).min(1), file }))
    .max(1000)
    .optional()
    .describe("Further devices with their own files, in the same plan. A device can have only one file."),
  replace: z.array(text).max(200).optional().describe("Subtrees in which all that a device's file lacks is deleted."),
};

const edit = z.discriminatedUnion("kind", [
  z
    .strictObject({
      kind: z.literal("set"),
      path: text,
      value: z.string().optional().describe("A leaf takes the string as it is. Other nodes take YAML or JSON."),
      secretRef: text.optional(),
      insert: insert.optional(),
    })
    .refine(
      ({ value, secretRef }) => value === undefined || secretRef === undefined,
      "give a value or a secret reference, not both",
    ),
  z.strictObject({
    kind: z.literal("delete"),
    path: text,
    also: z.array(text).max(200).optional().describe("Further paths to delete."),
  }),
  z.strictObject({ kind: z.literal("load"), ...loadShape }),
]);

export const editRequest = z.strictObject({ devices: z.array(text).min(1), edit, review, ...changeOptionsShape });
export type EditRequest = Output<typeof editRequest>;

/** The violations that the fix of a compliance rule corrects. */
export const fixScopeShape = {
  selector: text.optional().describe("A device name or a selector. The default is all devices."),
  running: z.boolean().optional().describe("The default is the last read. False corrects desired state."),
};

/** It has no field that records a change, names a commit, prunes or lifts a safeguard. */
export const agentPlanRequest = z.strictObject({
  change: z.discriminatedUnion("kind", [
    z.strictObject({ kind: z.literal("put"), documents: text.describe("YAML, as in the files of a put.") }),
    z.strictObject({ kind: z.literal("remove"), service: text }),
    editRequest.pick({ devices: true, edit: true }).extend({ kind: z.literal("edit") }),
    z.strictObject({ kind: z.literal("fix"), rule: text, ...fixScopeShape }),
  ]),
  comment: permissionsShape.comment,
  policy: changeOptionsShape.policy,
  ...windowShape,
});
export type AgentPlanRequest = Output<typeof agentPlanRequest>;
