/** Joins the interfaces of a chassis's members, whose names NetBox keeps unique only within a member. */
import { isDeepStrictEqual } from "node:util";
import { groupBy } from "../../../../model/grouped.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { rowName } from "./chassis.ts";
import type { AddressRow, InterfaceRow } from "./replies.ts";

export type Port = InterfaceRow & { readonly addresses: readonly AddressRow[] };

interface Joined {
  readonly ports: readonly Port[];
  /** The names of which a copy was left out. */
  readonly repeated: readonly string[];
  /** Why the ports cannot be used. */
  readonly problem: string | undefined;
}

/** These exist once in a chassis, whichever member NetBox has them on. */
const LOGICAL: ReadonlySet<string> = new Set(["virtual", "lag", "bridge"]);

/** `address` is the management address, with its length. */
export function joinPorts(all: readonly Port[], lead: number, address: string | undefined): Joined {
  const hasAddress = (port: Port): boolean => port.addresses.some((each) => each.address === address);
  const isLeads = (port: Port): boolean => port.device.id === lead;
  const groups = groupBy(
    all.filter((port) => !port.mgmt_only || isLeads(port) || hasAddress(port)),
    ({ name }) => name,
  );
  const clashes: string[] = [];
  const ports = groups.map((copies) => {
    if (copies.length === 1) return copies[0];
    if (copies.every((port) => port.mgmt_only)) return copies.find(hasAddress) ?? copies[0];
    const used = copies.filter((port) => settingsOf(port).some(isSet));
    // A member's physical port under the lead's name is another port, whose settings must not go to the lead's.
    const isLogical = copies.every(({ type }) => LOGICAL.has(type.value));
    const kept = (isLogical ? used[0] : undefined) ?? copies.find(isLeads) ?? copies[0];
    if (used.some((port) => !isDeepStrictEqual(settingsOf(port), settingsOf(kept))))
      clashes.push(`${JSON.stringify(kept.name)} (${copies.map(({ device }) => rowName(device)).join(", ")})`);
    return kept;
  });
  return {
    ports,
    repeated: groups.filter((copies) => copies.length > 1).map(([{ name }]) => name),
    problem:
      clashes.length === 0
        ? undefined
        : `members of its virtual chassis have interfaces with one name and different settings: ${namesText(clashes)}. In NetBox, give them the names that they have on the device`,
  };
}

function settingsOf(port: Port): readonly unknown[] {
  return [
    !port.enabled,
    port.description,
    port.mtu,
    port.speed,
    port.mode,
    port.untagged_vlan,
    port.tagged_vlans,
    port.qinq_svlan ?? null,
    port.lag,
    port.parent,
    port.vrf,
    port.tags,
    port.addresses.map(({ address }) => address),
  ];
}

function isSet(setting: unknown): boolean {
  return Array.isArray(setting) ? setting.length > 0 : Boolean(setting);
}
