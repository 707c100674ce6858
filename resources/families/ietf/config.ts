import { z } from "zod";
import { name } from "../../kinds/fields.ts";

export const configSchema = z.strictObject({
  interfaceType: name
    .optional()
    .describe("The iana-if-type of an Interface. Default: its present type, else by its name."),
});
