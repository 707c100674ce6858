import { condition } from "@temporalio/workflow";

/** The SDK tests a condition at once, and then whenever no other workflow code can run. */
export function untilIdle(): Promise<void> {
  let tests = 0;
  return condition(() => (tests += 1) > 1);
}
