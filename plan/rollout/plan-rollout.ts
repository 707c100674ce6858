/** Divides the devices of a plan into batches. */
import { type SelectableDevice, filterDevices, isSelector } from "../../model/device-selector.ts";
import { parseDuration } from "../../model/duration.ts";
import { type Rollout, type RolloutRequest, amountOf } from "./rollout.ts";
import { compareNames } from "../review/device-ranges.ts";

export interface ChangedDevice extends SelectableDevice {
  readonly id: string;
}

/** `devices` are those with changes: a canary without any would test nothing. */
export function planRollout(request: RolloutRequest, devices: readonly ChangedDevice[]): Rollout {
  const { canary = [], batchSize = "100%", batchWait = "", maxFailures = 0 } = request;
  const names = devices.map(({ name }) => name).sort(compareNames);
  const canaries = new Set(
    typeof canary === "object"
      ? canary.flatMap((word) => matchingDevices(word, devices)).map(({ name }) => name)
      : names.slice(0, Math.max(1, amountOf(canary, names.length))),
  );
  const batches = canaries.size === 0 ? [] : [names.filter((name) => canaries.has(name))];
  const rest = names.filter((name) => !canaries.has(name));
  const size = Math.max(1, amountOf(batchSize, names.length));
  for (let from = 0; from < rest.length; from += size) batches.push(rest.slice(from, from + size));
  return {
    batches,
    canary: canaries.size > 0,
    waitSeconds: (parseDuration(batchWait) ?? 0) / 1000,
    maxFailures: amountOf(maxFailures, names.length),
  };
}

export function matchingDevices(word: string, devices: readonly ChangedDevice[]): readonly ChangedDevice[] {
  if (!isSelector(word)) return devices.filter(({ id, name }) => name === word || id === word);
  return filterDevices(word, devices);
}
