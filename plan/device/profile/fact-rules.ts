/** The profile field that tells where a device reports its model, its software release and its last editor. */
import { z } from "zod";
import { regExp } from "./cli-access.ts";

const leafs = z.strictObject({
  model: z.array(z.string().min(1)).exactOptional(),
  release: z.array(z.string().min(1)).exactOptional(),
});

export const factRules = z
  .strictObject({
    patterns: z
      .array(regExp)
      .exactOptional()
      .describe(
        "Searched in a CLI's version and configuration, and in top-level annotations as NAME=VALUE lines. " +
          "Groups: model, release, user (the last editor), change (the time of that edit).",
      ),
    config: leafs.exactOptional().describe("Paths of configuration leafs."),
    state: leafs.exactOptional().describe("Paths of state leafs, read by device add and device set."),
  })
  .describe("Where the device reports its model, software release and last editor.");

export type FactRules = Readonly<z.output<typeof factRules>>;
