/** The API adds this to a planning request; a client cannot send it. */
export interface PlanReader {
  /**
   * The plan is stored in the format of release 0.4.0. `required`: that release's CLI asks for it, so a plan that does
   * not fit is refused. `preferred`: it may also be a later CLI, so such a plan is made.
   */
  readonly earlyFormat?: "required" | "preferred" | undefined;
}
