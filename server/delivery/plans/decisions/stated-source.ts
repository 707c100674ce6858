import { z } from "zod";
import { decisionSource } from "../../../../contract/api/identity/views.ts";
import type { DecisionSource } from "../../../../contract/decision-source.ts";

const sourceSchema = z.object(decisionSource);

/** Under an earlier release, a plain Temporal client could send any arguments. */
export function statedSource(args: DecisionSource | undefined): DecisionSource {
  return sourceSchema.safeParse(args).data ?? {};
}
