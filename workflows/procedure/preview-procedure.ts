/** Previews all rounds of a procedure. It continues as new between two rounds, so its history stays short. */
import { continueAsNew, setCurrentDetails } from "@temporalio/workflow";
import type { PreviewPosition, PreviewProcedureInput, PreviewedStep } from "../../contract/activities/procedure.ts";
import type { List } from "../../contract/list.ts";
import { graph } from "../activity-proxies.ts";
import { isHistoryLong } from "../fleet/history-limit.ts";
import { appendAll } from "../fleet/pages.ts";
import { previewSteps } from "./preview-steps.ts";

export async function previewProcedure(input: PreviewProcedureInput): Promise<List<PreviewedStep>> {
  let position: PreviewPosition = input.position ?? { round: 0, steps: [] };
  while (!isHistoryLong()) {
    const { round, steps, base } = position;
    setCurrentDetails(`Previews round ${String(round + 1)} of plan ${input.procedure.plan}`);
    const jobs = await graph.roundPreviews({ ...input.procedure, round });
    if (jobs === undefined) return steps;
    const added = await previewSteps(input.terms, jobs, base);
    position = { round: round + 1, steps: await appendAll(steps, added), base: added.at(-1)?.forward ?? base };
  }
  return continueAsNew<typeof previewProcedure>({ ...input, position });
}
