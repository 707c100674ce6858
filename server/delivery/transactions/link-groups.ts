/** The devices of a transaction that are written and compensated at once, because they change the ends of the same links. */
import type { Neighborhood } from "../../../analysis/health/neighborhood.ts";
import type { DeviceProgress } from "../../../contract/transaction-record.ts";

/** A group has one commit class, so that no device is written before those that are safer to undo. */
export function withLinkGroups(
  devices: readonly DeviceProgress[],
  neighborhood: Neighborhood | undefined,
): readonly DeviceProgress[] {
  const classes = new Map(devices.map(({ device, commitClass }) => [device, commitClass]));
  const groups = new Map<string, string>();
  for (const { device: first, commitClass } of devices) {
    if (groups.has(first)) continue;
    const members = new Set([first]);
    for (const member of members)
      for (const partner of neighborhood?.devices[member]?.partners ?? [])
        if (classes.get(partner) === commitClass) members.add(partner);
    if (members.size > 1) for (const member of members) groups.set(member, first);
  }
  return devices.map((progress) => {
    const linkGroup = groups.get(progress.device);
    return linkGroup === undefined ? progress : { ...progress, linkGroup };
  });
}
