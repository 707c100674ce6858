/**
 * The activities of the process that owns the graph, one file a concern: proposals, observations, plans, revisions.
 * Every write is idempotent by business ids, so each may be delivered again.
 */
import type { GraphActivities } from "../../contract/activities.ts";
import { ServerContext, type ServerOptions } from "../../server/server-context.ts";
import { beating } from "../heartbeat.ts";
import { createHostGoalActivities } from "../../server/hosts/host-goals.ts";
import { createInventoryActivities } from "../../server/devices/device-records.ts";
import { createObservationActivities } from "../../server/devices/import/observations.ts";
import { createPlanActivities } from "../../server/plans/plan-records.ts";
import { createProposalActivities } from "../../server/changes/proposals.ts";
import { createRevisionActivities } from "../../server/history/revisions.ts";
import { translated } from "../to-application-failure.ts";
import { createListActivities } from "./list-activities.ts";
import { createRolloutActivities } from "../../server/transactions/rollout/rollouts.ts";

export function createGraphActivities(options: ServerOptions): GraphActivities {
  const context = new ServerContext(options);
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
