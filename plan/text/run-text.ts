/** The words for the runs of a plan, in the CLI and the console. */
interface Run {
  readonly plan: string;
  readonly isRetry: boolean;
  readonly actor?: string | undefined;
}

export const PRUNED_RUNS = "Earlier runs have been pruned.";

export function startText({ isRetry, actor = "Tenure" }: Run, isProcedure: boolean): string {
  const again = isProcedure ? "Continued" : "Retried";
  return `${isRetry ? again : "Started"} by ${actor}`;
}

/** Whether a retry is listed without the run before it. */
export function lacksEarlierRuns(runs: readonly Run[]): boolean {
  return runs.some(({ plan, isRetry }, index) => isRetry && runs.findIndex((each) => each.plan === plan) === index);
}
