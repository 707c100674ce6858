/** The violations of compliance rules that a plan adds and is not refused for. */
import * as z from "zod/mini";
import { type Stored, count, described, marker, optional, text } from "./fields.ts";

export const complianceFinding = z.strictObject({
  rule: text,
  severity: described(z.enum(["error", "warning"]), "`error` only in the revert of a partial plan or a fix."),
  /** The device's name. */
  device: text,
  path: text,
  message: text,
  /** An expression of the rule failed on the node. */
  unknown: optional(marker),
});
export type ComplianceFinding = Stored<typeof complianceFinding>;

export const complianceFindings = z.strictObject({
  findings: z.array(complianceFinding),
  /** The number of further findings. Absent: none. */
  more: optional(count),
});
export type ComplianceFindings = Stored<typeof complianceFindings>;
