/** The profile field that says what a device's error messages mean. */
import { z } from "zod";

export const errorRules = z.object({
  errors: z
    .array(
      z
        .strictObject({
          contains: z.string().trim().min(1).describe("A part of the device's error message, in any letter case."),
          transient: z.boolean().exactOptional().describe("true: the device is busy; retry. false: never retry."),
          advice: z.string().min(1).exactOptional().describe("What to do, shown with the error."),
        })
        .refine((rule) => "transient" in rule || "advice" in rule, "expected transient, advice or both"),
    )
    .exactOptional()
    .describe("Error messages of the device, and what they mean. The first rule that matches decides."),
});

export type ErrorRules = Readonly<z.output<typeof errorRules>>;
export type ErrorRule = NonNullable<ErrorRules["errors"]>[number];

export function findErrorRule(rules: readonly ErrorRule[], message: string): ErrorRule | undefined {
  return rules.find(({ contains }) => message.toLowerCase().includes(contains.toLowerCase()));
}
