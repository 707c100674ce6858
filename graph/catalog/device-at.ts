import type { DeviceRecord } from "../journal/device-record.ts";

export type DeviceAddress = Pick<DeviceRecord, "host" | "port" | "ssh" | "providerOptions">;

/**
 * Which other device has the address already? Two names for one device would lock it out against itself: each waits for what the other
 * has pending there.
 */
export function deviceAt(
  devices: readonly DeviceRecord[],
  address: DeviceAddress,
  own: string | undefined,
): DeviceRecord | undefined {
  return devices.find(
    (other) => other.id !== own && other.state !== "removed" && addressIdentity(other) === addressIdentity(address),
  );
}

/** One private address can exist behind several jump hosts, and one gateway can serve several targets. */
export function addressIdentity({ host, port, ssh, providerOptions }: DeviceAddress): string {
  const jump = ssh?.jumpHosts?.at(-1);
  return JSON.stringify([host.toLowerCase(), port, jump?.host.toLowerCase(), providerOptions?.["target"]]);
}
