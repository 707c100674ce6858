/** The thread of `run-job.ts`. */
import { parentPort, workerData } from "node:worker_threads";
import { toPieces } from "../../../runtime/in-pieces.ts";
import * as jobs from "./plan-jobs.ts";

const { name, input } = workerData as { readonly name: keyof typeof jobs; readonly input: never };
parentPort?.postMessage(toPieces(jobs[name](input)));
