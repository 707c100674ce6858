/** The places of payloads. A payload decrypts only at the place that it was made for, so a copy is of no use elsewhere. */
export type Place = readonly string[];

type Id = string | null | undefined;

export interface ActivityIds {
  readonly workflowId: Id;
  readonly runId: Id;
  readonly activityId: Id;
  readonly activityType: Id;
}

const at = (...parts: readonly Id[]): Place => parts.map((part) => part ?? "");
const ofActivity = (use: string, { workflowId, runId, activityId, activityType }: ActivityIds): Place =>
  at(use, workflowId, runId, activityId, activityType);

export const place = {
  start: (workflow: Id, type: Id): Place => at("start", workflow, type),
  /** `workflow`: the id to which Temporal appends the time. */
  scheduledStart: (workflow: Id, type: Id): Place => at("scheduled start", workflow, type),
  child: (workflow: Id, type: Id, parentRun: Id): Place => at("child", workflow, type, parentRun),
  continuation: (workflow: Id, type: Id, earlierRun: Id): Place => at("continuation", workflow, type, earlierRun),
  memo: (workflow: Id): Place => at("memo", workflow),
  result: (workflow: Id): Place => at("result", workflow),
  /** Without a run, it is for any run of the workflow. */
  signal: (workflow: Id, name: Id, run: Id): Place => at("signal", workflow, name, run),
  /** `terms`: the other members of the signal. */
  proof: (workflow: Id, terms: string): Place => at("proof", workflow, terms),
  update: (workflow: Id, name: Id, update: Id): Place => at("update", workflow, name, update),
  updateResult: (workflow: Id, update: Id): Place => at("update result", workflow, update),
  queryResult: (workflow: Id, name: Id): Place => at("query result", workflow, name),
  taskFailure: (run: Id): Place => at("task failure", run),
  activity: (ids: ActivityIds): Place => ofActivity("activity", ids),
  activityResult: (ids: ActivityIds): Place => ofActivity("activity result", ids),
  heartbeat: (ids: ActivityIds): Place => ofActivity("heartbeat", ids),
} as const;
