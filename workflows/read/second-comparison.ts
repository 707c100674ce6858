/** The reads for the second comparison of a plan's applied devices and their witnesses. */
import { sleep } from "@temporalio/workflow";
import type { List } from "../../contract/list.ts";
import type { StateJob } from "../../contract/workflows/fleet.ts";
import type { StateOutcome } from "../../contract/workflows/state.ts";
import { stateControl } from "../activity-proxies.ts";
import { named } from "../display/ui-text.ts";

const PAUSE_MS = 5000;

interface SecondComparison {
  readonly plan: string;
  readonly key: string;
  readonly job: StateJob;
  readonly devices: List<string>;
  readonly read: (job: StateJob, devices: List<string>) => Promise<List<StateOutcome>>;
}

/** Returns the first failure. The server decides whether a failed read is repeated, so this needs no patch. */
export async function readAndCompare({ plan, key, job, devices, read }: SecondComparison): Promise<string | undefined> {
  let verdict = await stateControl.compareAgain({ plan, reads: await read(job, devices), key });
  let { failure } = verdict;
  for (let failedReads = 1; verdict.needsRead === true; failedReads += 1) {
    await sleep(PAUSE_MS, named("wait before the next read of state"));
    const due = await stateControl.devicesToCompareAgain({ plan });
    const reads = await read({ ...job, submission: `${job.submission}/${String(failedReads)}` }, due);
    verdict = await stateControl.compareAgain({ plan, reads, key, failedReads });
    failure ??= verdict.failure;
  }
  return failure;
}
