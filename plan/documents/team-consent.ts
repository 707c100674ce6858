/** Why a plan needs the approval of a service's team, as its header states it. */
import * as z from "zod/mini";
import { type Stored, count, described, text } from "./fields.ts";

export const consentReason = z.strictObject({
  service: text,
  change: described(
    z.enum([
      "service-removed",
      "service-team",
      "service-changed",
      "create",
      "replace",
      "move",
      "delete",
      "ownership",
      "inconsistent",
    ]),
    "What the plan does to the service or, from `create` on, to a node.",
  ),
  /** The name of the device of `path`. */
  device: z.optional(text),
  path: z.optional(described(text, "An example of a node that the service owns or depends on.")),
  relation: z.optional(z.enum(["owns", "depends"])),
  changed: z.optional(described(text, "The node that the plan changes, if that is above or below `path`.")),
});
export type ConsentReason = Stored<typeof consentReason>;

export const teamConsent = z.strictObject({
  team: text,
  approvals: count,
  /** One reason for each of the first services. */
  because: z.array(consentReason),
  /** The number of further services. */
  more: z.optional(count),
});
export type TeamConsent = Stored<typeof teamConsent>;
