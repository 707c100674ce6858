/** Refuses a plan that leaves configuration without an object that it names. */
import { unstatedBreaks } from "../../../../plan/state/broken-references.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import type { PlannedChange } from "../pending-change.ts";
import { refuseNewLosses } from "./unstated-losses.ts";

export async function refuseBrokenReferences(context: ServerContext, planned: PlannedChange): Promise<void> {
  const { request, sections, breaks = [] } = planned;
  const { stateCheck, expectLoss } = request.options;
  // A request from before 0.31 has no `stateCheck`.
  if (request.direction !== "change" || stateCheck === undefined) return;
  await refuseNewLosses(context, request, unstatedBreaks([...sections, ...breaks], expectLoss));
}
