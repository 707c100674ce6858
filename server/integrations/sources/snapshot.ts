/** One complete read of a source, and the check that it has not shrunk suspiciously. */
import type { RowDrop, SourceNote, SourceSnapshot } from "../../../contract/api/sources/views.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import type { Labels, Variables } from "../../../model/device-metadata.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { VlanRow } from "./netbox/replies.ts";

export interface SourceDevice extends Omit<SourceSnapshot["devices"][number], "labels" | "variables"> {
  readonly labels: Labels;
  readonly variables: Variables;
}

export interface Snapshot extends Pick<SourceSnapshot, "counts" | "leftOut" | "stackedPeers"> {
  readonly devices: readonly SourceDevice[];
  /** The ids of the cable peers that the token may not view. */
  readonly hiddenPeers: readonly number[];
  readonly notes: readonly SourceNote[];
}

/** Fewer rows than this may always vanish, unless none are left. */
const SMALL_DROP = 3;
/** Too long for an editor of NetBox to search for other changes with the same code. */
const CODE_LENGTH = 16;

/** `before` is undefined at the first sync. */
export function largeDrops(
  before: Snapshot["counts"] | undefined,
  after: Snapshot["counts"],
  maxPercent: number,
): readonly RowDrop[] {
  if (before === undefined) return after["devices"] === 0 ? [{ kind: "devices", before: 0, after: 0 }] : [];
  return Object.entries(after).flatMap(([kind, now]) => {
    const was = before[kind] ?? 0;
    const isLarge = was - now >= SMALL_DROP && (was - now) * 100 > was * maxPercent;
    return isLarge || (was > 0 && now === 0) ? [{ kind, before: was, after: now }] : [];
  });
}

/** In a large network, the totals hide that a token may no longer view the interfaces of a few devices. */
export function emptiedDevices(
  before: SourceSnapshot["devices"],
  after: SourceSnapshot["devices"],
): readonly RowDrop[] {
  const count = ({ variables: { netbox_interfaces: list } }: SourceSnapshot["devices"][number]): number =>
    Array.isArray(list) ? list.length : 0;
  const empty = new Set(after.filter((device) => count(device) === 0).map(({ id }) => id));
  const emptied = before.filter((device) => empty.has(device.id) && count(device) >= SMALL_DROP);
  const kind = `interfaces on ${namesText(emptied.map(({ name }) => name))}`;
  return emptied.length === 0 ? [] : [{ kind, before: emptied.reduce((sum, each) => sum + count(each), 0), after: 0 }];
}

/** NetBox counts no VLANs for a device, so one that the token may no longer view looks like a deleted one. */
export function vanishedVlans(before: SourceSnapshot["devices"], after: SourceSnapshot["devices"]): readonly RowDrop[] {
  const present = new Map(after.map((device) => [device.id, allVlansOf(device)]));
  const known = new Set<number>();
  const missing = new Map<number, number>();
  for (const device of before) {
    const now = present.get(device.id);
    if (now === undefined) continue;
    const ids = new Set(now.map(({ id }) => id));
    const numbers = new Set(now.map(({ vid }) => vid));
    for (const { id, vid } of allVlansOf(device) ?? []) {
      known.add(id);
      if (!ids.has(id) && !numbers.has(vid)) missing.set(id, vid);
    }
  }
  if (missing.size === 0) return [];
  const names = [...new Set(missing.values())].sort((a, b) => a - b).map(String);
  const kind = `of the VLANs of tagged-all ports (deleted or hidden: ${namesText(names)})`;
  return [{ kind, before: known.size, after: known.size - missing.size }];
}

/** Undefined without a `tagged-all` port. */
function allVlansOf({ variables }: SourceSnapshot["devices"][number]): readonly VlanRow[] | undefined {
  return variables["netbox_all_vlans"] as readonly VlanRow[] | undefined;
}

/** Rows that exist, but that the token may not view. However few they are, they must not read as deleted. */
export function newlyHidden(
  before: Pick<SourceSnapshot, "devices" | "stackedPeers"> | undefined,
  after: Snapshot,
): readonly RowDrop[] {
  const accepted = new Map(before?.devices.map(({ id, hiddenRows }) => [id, hiddenRows]));
  const more = ({ id, hiddenRows = 0 }: SourceDevice): number => hiddenRows - (accepted.get(id) ?? 0);
  const devices = after.devices.filter((device) => more(device) > 0);
  const stacked = new Set(before?.stackedPeers);
  const peers = after.hiddenPeers.filter((id) => stacked.has(id));
  return [
    {
      kind: `interfaces or addresses of ${namesText(devices.map(({ name }) => name))}`,
      before: devices.reduce((sum, each) => sum + more(each), 0),
    },
    { kind: `cable peers in a virtual chassis (device ${namesText(peers.map(String))})`, before: peers.length },
  ].flatMap((drop) => (drop.before === 0 ? [] : [{ ...drop, after: 0, hidden: true }]));
}

/** A confirmation holds only for what was shown. */
export function confirmationCode(source: string, shown: readonly object[]): string {
  return digestOf(canonicalJson({ source, shown })).slice(0, CODE_LENGTH);
}
