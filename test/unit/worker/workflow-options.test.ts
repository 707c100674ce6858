import { noopMetricMeter } from "@temporalio/common";
import { DefaultLogger } from "@temporalio/worker";
import { compileWorkerOptions } from "@temporalio/worker/lib/worker-options";
import { expect, test } from "vitest";
import { UNDER_LOAD } from "../../../worker/roles/workflows.ts";

test("the SDK accepts a longer limit for workflow code, which its public options lack", () => {
  const options = compileWorkerOptions({ taskQueue: "any", ...UNDER_LOAD }, new DefaultLogger(), noopMetricMeter);
  expect(options.isolateExecutionTimeoutMs).toBe(120_000);
});
