/** A new address that another device has too. Networks reuse addresses, so only one other holder is worth a warning. */
import { withoutLength } from "../../plan/cli/access/session-route.ts";
import { inVrf } from "../../plan/state/totals.ts";
import type { LinkedDevice } from "./facts.ts";
import type { LinkChange } from "./link-change.ts";
import type { OwnLinks } from "./unknown-ends.ts";

interface Holder {
  readonly device: string;
  readonly name: string;
  readonly port: string;
  /** With its VRF. */
  readonly address: string;
}

/** By address. */
type Holders = (address: string) => readonly Holder[];

/** Most plans add no address, and ask for none. */
export function addressHolders(devices: readonly LinkedDevice[]): Holders {
  let byAddress: ReadonlyMap<string, readonly Holder[]> | undefined;
  return (address) => {
    byAddress ??= Map.groupBy(devices.flatMap(heldBy), (each) => each.address);
    return byAddress.get(address) ?? [];
  };
}

function heldBy({ device, name, facts }: LinkedDevice): readonly Holder[] {
  return facts.ports.flatMap((port) =>
    port.addresses.map((each) => ({ device, name, port: port.name, address: inVrf(withoutLength(each), port.vrf) })),
  );
}

/** A device without links may be at another site. The two ends of one link are compared with each other anyway. */
export function duplicateWarnings(
  { device, before, after }: LinkChange,
  { name, links }: OwnLinks,
  holders: Holders,
): readonly string[] {
  if (links.length === 0) return [];
  const had = new Set(heldBy({ device, name, facts: before }).map(({ address }) => address));
  return heldBy({ device, name, facts: after }).flatMap(({ port, address }) => {
    if (had.has(address)) return [];
    const [other, ...more] = holders(address).filter((each) => each.device !== device);
    if (other === undefined || more.length > 0) return [];
    const isFarEnd = links.some(
      ({ kind, near, far }) => kind !== "bgp" && near.port.name === port && far.device === other.device,
    );
    return isFarEnd
      ? []
      : `${name} ${port} would get the address ${address}, which ${other.name} ${other.port} has too`;
  });
}
