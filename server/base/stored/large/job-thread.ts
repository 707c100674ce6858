/** The thread of `run-job.ts`. */
import { toPieces } from "../../../../runtime/in-pieces.ts";
import * as jobs from "./plan-jobs.ts";
import { serveParent } from "../../../../runtime/threads/thread-calls.ts";
import type { JobThread } from "./run-job.ts";

serveParent({ run: (name, input) => toPieces(jobs[name](input as never)) } satisfies JobThread);
