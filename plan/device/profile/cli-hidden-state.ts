/** The profile field `dialect.hiddenState`. */
import { z } from "zod";
import { NotationError } from "../../../codec/cli/grammar/term.ts";
import { BUILT_IN_TYPES, isRegExp } from "../../../codec/cli/grammar/word-types.ts";
import { readSelector } from "../../../codec/cli/patterns/selector.ts";

const text = z.string().regex(/^[ -~]+$/, "expected one line of ASCII text");

const selector = text.superRefine((value, context) => {
  try {
    readSelector(value, BUILT_IN_TYPES);
  } catch (error) {
    if (!(error instanceof NotationError)) throw error;
    context.addIssue({ code: "custom", message: `expected a selector: ${error.message}` });
  }
});

const rule = z
  .strictObject({
    on: z.enum(["set", "remove"]).describe("The change of the line."),
    line: text.refine(isRegExp, "expected a regular expression").describe("Matches the line with its blocks."),
    ifBefore: selector.exactOptional().describe("Must match before the plan."),
    ifAfter: selector.exactOptional().describe("Must match after the plan."),
    unlessAfter: selector.exactOptional().describe("Must not match after the plan."),
    first: text.exactOptional().describe("A temporary value of a new line, as a whole command."),
    verify: text.exactOptional().describe("Negates a new line that a read does not show, and gives this reason."),
    negateErased: z.boolean().exactOptional().describe("Also negates the lines that a removal erases in its block."),
    rewrite: selector.exactOptional().describe("Lines that are removed and written again after a removal."),
    warning: text.exactOptional().describe("A warning for the plan."),
    loss: text.exactOptional().describe("The plan is refused with the warning until --expect-loss has this word."),
  })
  .refine(({ loss, warning }) => loss === undefined || warning !== undefined, "loss needs a warning")
  .refine(({ on, first, verify }) => on === "set" || (first ?? verify) === undefined, "first and verify need on: set")
  .refine(({ on, negateErased }) => on === "remove" || negateErased === undefined, "negateErased needs on: remove")
  .refine(({ on, rewrite }) => on === "remove" || rewrite === undefined, "rewrite needs on: remove");

export const cliHiddenState = z.array(rule).exactOptional().describe("State that the device keeps and does not print.");
