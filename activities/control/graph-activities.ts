/**
 * The activities of the process that owns the graph, one file a concern: proposals, observations, plans, revisions.
 * Every write is idempotent by business ids, so each may be delivered again.
 */
import type { GraphActivities } from "../../contract/activities.ts";
import { GraphContext, type GraphActivityOptions } from "./graph-context.ts";
import { beating } from "../heartbeat.ts";
import { createHostGoalActivities } from "./host-goal-activities.ts";
import { createInventoryActivities } from "./inventory-activities.ts";
import { createObservationActivities } from "./observation-activities.ts";
import { createPlanActivities } from "./plan-activities.ts";
import { createProposalActivities } from "./proposal-activities.ts";
import { createRevisionActivities } from "./revision-activities.ts";
import { translated } from "../to-application-failure.ts";
import { createListActivities } from "../fleet/list-activities.ts";
import { createRolloutActivities } from "../fleet/rollout-activities.ts";

export function createGraphActivities(options: GraphActivityOptions): GraphActivities {
  const context = new GraphContext(options);
  const activities: GraphActivities = {
    ...createInventoryActivities(context),
    ...createProposalActivities(context),
    ...createObservationActivities(context),
    ...createPlanActivities(context),
    ...createHostGoalActivities(context),
    ...createRevisionActivities(context),
    ...createListActivities(context.store),
    ...createRolloutActivities(context),
  };
  return translated(beating(activities));
}
