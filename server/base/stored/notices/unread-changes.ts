/** The effects and operations that a plan shows in place of the section of a device that was not read. */
import { unreadNotice } from "../../../../plan/review/unread-devices.ts";
import { counted } from "../../../../plan/text/value-text.ts";
import type { DeviceId } from "../../../../services/desired-state.ts";

const MAX_SHOWN = 500;

export interface UnreadChanges {
  readonly shown: readonly { readonly text: string; readonly devices: readonly DeviceId[] }[];
  /** The number of further ones, on any of the devices. */
  readonly omitted: number;
}

export function firstChanges(devicesByText: ReadonlyMap<string, readonly DeviceId[]>): UnreadChanges {
  const shown = [...devicesByText].slice(0, MAX_SHOWN).map(([text, devices]) => ({ text, devices }));
  return { shown, omitted: devicesByText.size - shown.length };
}

/** For the header, in which earlier CLIs refuse a new member. */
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
export function changesShownFor({ shown, omitted }: UnreadChanges, device: DeviceId): readonly string[] | undefined {
  if (omitted > 0) return undefined;
  return shown.filter(({ devices }) => devices.includes(device)).map(({ text }) => text);
}
