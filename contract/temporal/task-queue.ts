/**
 * Task queues. Approvals, locks and decisions must never wait behind a busy fleet, so the work of the graph owner has
 * a queue of its own, and so have device sessions.
 */
export const TaskQueue = {
  /** Workflow tasks. */
  workflows: "tenure-workflows",
  /** Activities of the process that owns the graph: locks, decisions, journal, proposals. */
  control: "tenure-control",
  /** Activities that speak to devices. */
  devices: "tenure-devices",
  /** Device activities of transactions: a confirm must not queue behind a fleet's reads. */
  writes: "tenure-device-writes",
} as const;
export type TaskQueue = (typeof TaskQueue)[keyof typeof TaskQueue];

export const SITE_NAME = /^[A-Za-z0-9][A-Za-z0-9._-]{0,62}$/u;
export const SITE_NAME_FORM = "letters, digits, dot, underscore and hyphen, at most 63";

/** The queue of the device workers of one site. Devices without a site use the plain queue. */
export function siteQueue(queue: typeof TaskQueue.devices | typeof TaskQueue.writes, site: string | undefined): string {
  return site === undefined ? queue : `${queue}@${site}`;
}

/** Search attributes that every Temporal namespace of ours must know before anything starts. */
export const SEARCH_ATTRIBUTES = {
  TenurePlan: "Keyword",
  TenureDevice: "KeywordList",
  TenureService: "KeywordList",
  TenurePhase: "Keyword",
} as const;
