/** The effects and operations that a plan shows in place of the section of a device that was not read. */
import type { Coded, StoredText } from "../../../../model/coded-text.ts";
import { unreadNotice } from "../../../../plan/review/unread-devices.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import type { DeviceId } from "../../../../services/desired-state.ts";

const MAX_SHOWN = 500;

interface UnreadChange {
  readonly text: string;
  readonly devices: readonly DeviceId[];
  /** Of an effect, except in plans of releases up to 0.30. One sentence may stand for several, if it shortens a list. */
  readonly codes?: readonly Coded[];
}

export interface UnreadChanges {
  readonly shown: readonly UnreadChange[];
  /** The number of further ones, on any of the devices. */
  readonly omitted: number;
}

export function firstChanges(changes: readonly UnreadChange[]): UnreadChanges {
  const shown = changes.slice(0, MAX_SHOWN);
  return { shown, omitted: changes.length - shown.length };
}

export function unreadNotices(
  { shown, omitted }: UnreadChanges,
  names: ReadonlyMap<DeviceId, string>,
): readonly string[] {
  const notices = shown.map(({ text, devices }) => {
    const own = devices.map((id) => names.get(id) ?? id);
    return unreadNotice(own, text);
  });
  if (omitted === 0) return notices;
  return [...notices, `${counted(omitted, "more change")} not shown; a smaller change shows them.`];
}

/** Undefined if some may have been omitted. */
export function changesShownFor(
  { shown, omitted }: UnreadChanges,
  device: DeviceId,
): readonly StoredText[] | undefined {
  if (omitted > 0) return undefined;
  return shown
    .filter(({ devices }) => devices.includes(device))
    .flatMap(({ text: message, codes = [{}] }) => codes.map((each) => ({ ...each, message })));
}
