/**
 * The activities of the process that owns the graph, one file a concern: proposals, observations, plans, revisions.
 * Every write is idempotent by business ids, so each may be delivered again.
 */
import type { GraphActivities } from "../../contract/activities.ts";
import { ServerContext, type ServerOptions } from "../../server/server-context.ts";
import { beating } from "../heartbeat.ts";
import { hostGoalSteps } from "../../server/hosts/host-goals.ts";
import { inventorySteps } from "../../server/devices/device-records.ts";
import { observationSteps } from "../../server/devices/import/observations.ts";
import { planSteps } from "../../server/plans/plan-records.ts";
import { proposalSteps } from "../../server/changes/proposals.ts";
import { revisionSteps } from "../../server/history/revisions.ts";
import { translated } from "../to-application-failure.ts";
import { createListActivities } from "./list-activities.ts";
import { rolloutSteps } from "../../server/transactions/rollout/rollouts.ts";

export function createGraphActivities(options: ServerOptions): GraphActivities {
  const context = new ServerContext(options);
  const activities: GraphActivities = {
    ...inventorySteps(context),
    ...proposalSteps(context),
    ...observationSteps(context),
    ...planSteps(context),
    ...hostGoalSteps(context),
    ...revisionSteps(context),
    ...createListActivities(context.store),
    ...rolloutSteps(context),
  };
  return translated(beating(activities));
}
