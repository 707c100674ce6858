import type { DeviceRecord } from "./journal/device-record.ts";

type Address = Pick<DeviceRecord, "host" | "port">;

/**
 * Which other device has the address already? Two names for one device would lock it out against itself: each waits for what the other
 * has pending there.
 */
export function deviceAt(
  devices: readonly DeviceRecord[],
  { host, port }: Address,
  own: string | undefined,
): DeviceRecord | undefined {
  return devices.find(
    (other) =>
      other.id !== own &&
      other.state !== "removed" &&
      other.host.toLowerCase() === host.toLowerCase() &&
      other.port === port,
  );
}
