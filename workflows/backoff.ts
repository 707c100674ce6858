import { uuid4 } from "@temporalio/workflow";

/** 1 s, 2 s, 4 s .. up to the limit, shortened by up to a quarter so that devices do not retry in step. */
export function backoffMs(attempt: number, limitMs = 30_000): number {
  const jitter = Number.parseInt(uuid4().slice(0, 2), 16) / 1024;
  return Math.round(Math.min(1000 * 2 ** attempt, limitMs) * (1 - jitter));
}
