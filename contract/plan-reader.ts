/** The API adds this to a planning request; a client cannot send it. */
export interface PlanReader {
  /**
   * The plan is stored in the format of release 0.4.0. `required`: that release's CLI asks for it, so a plan that does
   * not fit is refused. `preferred`: it may also be a later CLI, so such a plan is made.
   */
  readonly earlyFormat?: "required" | "preferred" | undefined;
}

/** The values of `api.earlierCli`: the release to assume for a request that both of these CLIs send. */
export const EARLIER_CLIS = ["0.4.0", "0.11.3"] as const;
export type EarlierCli = (typeof EARLIER_CLIS)[number];
