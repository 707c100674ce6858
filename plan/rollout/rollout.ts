/** A rollout: the order and pace in which a per-device plan is applied. It is part of the plan's header. */
import type { Stored } from "../documents/fields.ts";
import type { rollout } from "../documents/header-schema.ts";

/** A number of devices, or a percentage of the devices with changes, such as `10%`. */
export type Amount = number | string;

/** What the author of a plan asks for. */
export interface RolloutRequest {
  /** Names and selectors, or how many devices to take from the start. */
  readonly canary?: readonly string[] | Amount | undefined;
  readonly batchSize?: Amount | undefined;
  /** A duration such as `5m`. */
  readonly batchWait?: string | undefined;
  readonly maxFailures?: Amount | undefined;
}

export type Rollout = Stored<typeof rollout>;

export interface RolloutCounts {
  readonly devices: number;
  readonly applied: number;
  readonly failed: number;
  /** Counted from 1. */
  readonly batch: number;
  readonly batches: number;
}

export function amountForm(least: number): string {
  return `a whole number from ${String(least)}, or a percentage up to 100%, such as 25 or 10%`;
}

export function isAmount(amount: Amount, least: number): boolean {
  const written = String(amount);
  const value = Number.parseFloat(written);
  if (/^\d{1,3}(?:\.\d{1,2})?%$/u.test(written)) return value <= 100 && Math.ceil(value) >= least;
  return /^\d{1,9}$/u.test(written) && value >= least;
}

/** Percentages are rounded down. */
export function amountOf(amount: Amount, total: number): number {
  const written = String(amount);
  const value = Number.parseFloat(written);
  return written.endsWith("%") ? Math.floor((Math.round(value * 100) * total) / 10_000) : value;
}
