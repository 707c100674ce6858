import { type Pieces, fromPieces } from "../../../../runtime/in-pieces.ts";
import * as jobs from "./plan-jobs.ts";
import { inThread } from "../../../../runtime/threads/thread.ts";

type Jobs = typeof jobs;

export interface JobThread {
  run(name: keyof Jobs, input: unknown): Pieces;
}

/** About 14,000 operations. Less takes no longer than starting a thread. */
export const LARGE_BYTES: number = 4 * 1024 * 1024;

/** One thread at a time, because each can take a gigabyte. */
let queue: Promise<unknown> = Promise.resolve();

/** Runs a job on documents of so many bytes, in a thread if they are large. */
export async function runJob<Name extends keyof Jobs>(
  name: Name,
  input: Parameters<Jobs[Name]>[0],
  bytes: number,
): Promise<ReturnType<Jobs[Name]>> {
  if (bytes < LARGE_BYTES) return jobs[name](input as never) as ReturnType<Jobs[Name]>;
  const reply = queue.then(() =>
    inThread<JobThread, Pieces>("server/base/stored/large/job-thread", (thread) => thread.run(name, input)),
  );
  queue = Promise.allSettled([reply]).then(() => undefined);
  return (await fromPieces(await reply)) as ReturnType<Jobs[Name]>;
}
