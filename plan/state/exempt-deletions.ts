/** Where the prefixes of deleted static routes and addresses are exempt. */
import { grouped } from "../../model/grouped.ts";

/** One write to a device. */
export interface DeviceWrite {
  readonly device: string;
  readonly deletedPrefixes?: readonly string[] | undefined;
}

/**
 * On the device that deletes them, and on its watched neighbors if no other device is changed.
 * With several devices, a deleted prefix may be one that moves, and no other device must lose that.
 */
export function exemptDeletions(writes: readonly DeviceWrite[]): (device: string) => readonly string[] | undefined {
  const byDevice = grouped(writes, ({ device }) => device);
  return (device) => {
    const relevant = byDevice.size === 1 ? writes : (byDevice.get(device) ?? []);
    const prefixes = relevant.flatMap(({ deletedPrefixes = [] }) => deletedPrefixes);
    return prefixes.length === 0 ? undefined : prefixes;
  };
}
