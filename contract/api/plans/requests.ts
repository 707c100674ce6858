import { z } from "zod";
import { PlanState } from "../../plan-state.ts";
import { changeOptionsShape, permissionsShape, windowShape } from "../changes/requests.ts";
import { deviceSelection, durationField, pageQuery, waitQuery } from "../common.ts";
import type { Input, Output } from "../schema.ts";

export const planFilter = z.object({
  state: z
    .enum(["open", "unfinished", ...Object.values(PlanState)])
    .optional()
    .describe("`unfinished`: the current plan of each change that is neither applied nor cancelled."),
  per: z.enum(["plan", "change"]).optional().describe("`change`: only the current plan of each change."),
  author: z.string().optional(),
  concerns: z
    .literal("me")
    .optional()
    .describe("Only the caller's own plans, and those with a device on which the caller is an operator."),
  device: z.string().min(1).optional().describe("A name or selector."),
  service: z.string().optional(),
  limit: z.coerce.number<number>().int().min(1).optional().describe("Only this many of the newest."),
});
export type PlanFilter = Output<typeof planFilter>;

export const planWatch = waitQuery.extend({
  after: z.string().optional().describe("With `wait`: reply when the plan has left this state."),
});
export type PlanWatch = Output<typeof planWatch>;

export const reviewQuery = pageQuery.extend({
  find: z.string().max(500).default("").describe("A device name, or text in a line."),
  form: z
    .enum(["full", "brief"])
    .default("full")
    .describe("`brief` counts adopted services and ownership. `find` searches the full form."),
});
export type ReviewQuery = Output<typeof reviewQuery>;

export const createRequest = z.strictObject({
  devices: deviceSelection.describe("Names, ids or selectors. Required without `all`."),
  all: z.literal(true).optional().describe("All managed devices."),
  direction: z.enum(["enforce", "accept"]),
  paths: z.array(z.string().min(1)).optional(),
  policy: z.enum(["all-or-nothing", "per-device"]).optional(),
  ...permissionsShape,
});
export type CreatePlanRequest = Output<typeof createRequest>;

const textFile = { name: z.string().min(1).describe("For errors."), text: z.string() };

export const procedureFiles = z.strictObject({
  file: z.strictObject(textFile).describe("The document of `kind: procedure`."),
  files: z
    .array(z.strictObject({ path: z.string().min(1).describe("As the procedure names it."), ...textFile }))
    .max(1000)
    .default([]),
});
export type ProcedureFiles = Output<typeof procedureFiles>;
export const procedureRequest = procedureFiles.extend(permissionsShape);

export const continueRequest = z.strictObject({
  back: z.boolean().optional().describe("Take the reviewed way back of the present round."),
  step: z
    .string()
    .min(1)
    .max(300)
    .optional()
    .describe(
      "Refuse unless this step waits for a confirmation: the `confirmation` of the procedure's status. Once the procedure was continued, a confirmation needs it.",
    ),
});

const comment = z.string().max(4000).optional();
const waitForDevices = durationField.optional().describe("How long to wait for paused or unreachable devices.");

export const approveRequest = z.strictObject({
  digest: z
    .string()
    .toLowerCase()
    .regex(/^[0-9a-f]{12,64}$/, "expected the plan's digest, or at least its first 12 hexadecimal digits")
    .describe("That of the plan, or of an earlier plan with the same change."),
  comment,
  hold: z.enum(["hold", "start"]).default("start"),
  ...windowShape,
  change: z.literal(true).optional().describe("Every approval is that of the change, as with `tenure approve`."),
  waitForDevices,
});
export type ApprovePlanRequest = Input<typeof approveRequest>;

export const applyRequest = z.strictObject({ comment, waitForDevices });
export const commentRequest = z.strictObject({ comment });
export const rejectRequest = z.strictObject({
  comment: z.string().trim().min(1, "a rejection requires a comment").max(4000),
});

export const exceptionRequest = z.strictObject({
  reason: z.string().trim().min(1, "an exception requires a reason").max(500),
});

export const retryRequest = z.strictObject({
  devices: z.array(z.string().min(1)).default([]).describe("The default is all devices that failed."),
  waitForDevices,
});
export const refreshRequest = z.strictObject({
  ...permissionsShape,
  asShown: z.boolean().optional().describe("After a failed verification, plan the lines that the CLI device showed."),
});
export const revertRequest = z.strictObject({ ...changeOptionsShape, mode: changeOptionsShape.mode.default("plan") });
