import { z } from "zod";
import type { ReasonCode, ReasonSubject } from "../../plan/review/reason.ts";

/** Later releases add values, so a generated client must not get a closed list. */
function openList<Value extends string>(description: string): z.ZodType<Value, Value> {
  return z.string().describe(description) as unknown as z.ZodType<Value, Value>;
}

const subject = z
  .object({
    kind: openList<ReasonSubject["kind"]>("For example `device`, `service` or `plan`."),
    name: z.string(),
  })
  .meta({ id: "ReasonSubject" });

export const reasonFacts = z
  .object({
    code: openList<ReasonCode>("For example `paused` or `running-changed`. The manual lists the reason codes."),
    subject: subject.optional(),
    remedy: z.string().optional().describe("A command, or advice."),
  })
  .meta({ id: "ReasonFacts" });

const reason = reasonFacts
  .extend({ message: z.string() })
  .meta({ id: "Reason", description: "Programs match on `code` and `subject`, never on `message`." });

export const reasonList = z.array(reason).optional();
