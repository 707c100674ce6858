/** One complete read of a source, and the check that it has not shrunk suspiciously. */
import type { RowDrop, SourceSnapshot } from "../../contract/api/sources/views.ts";
import { canonicalJson, digestOf } from "../../graph/canonical-json.ts";
import type { Labels, Variables } from "../../model/device-metadata.ts";
import { namesText } from "../../plan/text/value-text.ts";

export interface SourceDevice extends Omit<SourceSnapshot["devices"][number], "labels" | "variables"> {
  readonly labels: Labels;
  readonly variables: Variables;
}

export interface Snapshot extends Pick<SourceSnapshot, "counts" | "leftOut"> {
  readonly devices: readonly SourceDevice[];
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

/** A confirmation holds only for what was shown. */
export function confirmationCode(source: string, shown: readonly object[]): string {
  return digestOf(canonicalJson({ source, shown })).slice(0, CODE_LENGTH);
}
