/** When calendars let a plan write, for the terminal and the console. */
import { deviceRanges } from "../review/device-ranges.ts";
import { DEFAULT_ZONE, spanText } from "./time-text.ts";
import { counted, namesText } from "./value-text.ts";

interface ShownSlot {
  readonly devices: readonly string[];
  readonly deviceCount: number;
  readonly calendars: readonly string[];
  readonly selected?: string | undefined;
  readonly isStated?: boolean | undefined;
  readonly isOpen: boolean;
  readonly from?: string | undefined;
  readonly until?: string | undefined;
  readonly zones?: readonly string[] | undefined;
  readonly freeze?: string | undefined;
}

interface ShownFreeze {
  readonly calendar: string;
  readonly devices: readonly string[];
  readonly zone: string;
  readonly from: string;
  readonly until: string;
  readonly isActive: boolean;
  readonly reason: string;
}

/** `r1, r2: from Sat 11 Jan 2031 22:00 CET until Sun 12 Jan 2031 02:00 CET (calendar core)`. */
export function slotLine(slot: ShownSlot): string {
  const { devices, deviceCount, zones: [zone = DEFAULT_ZONE] = [] } = slot;
  const who = deviceCount > devices.length ? counted(deviceCount, "device") : deviceRanges(devices);
  const state = slot.isOpen ? "open now" : slot.from === undefined ? "no window" : "";
  return `${who}: ${`${state} ${timesText(slot, zone)}`.trim()} (${sourceText(slot)})`;
}

/** Its line, and one more for each zone in which the times read differently. */
export function slotLines(slot: ShownSlot): readonly string[] {
  const [, ...others] = new Set(slot.zones?.map((zone) => timesText(slot, zone)));
  return [slotLine(slot), ...others.map((times) => `  that is ${times}`)];
}

function sourceText({ calendars, selected, isStated, freeze }: ShownSlot): string {
  if (calendars.length === 0) return "no calendar";
  const names = `calendar ${namesText(calendars)}${selected === undefined ? "" : ` on ${selected}`}`;
  if (isStated === true) return `as stated; allowed by ${names}`;
  return freeze === undefined ? names : `${names}; freeze: ${freeze}`;
}

function timesText({ isOpen, from, until }: ShownSlot, zone: string): string {
  return spanText({ from: isOpen ? undefined : timeOf(from), until: timeOf(until) }, zone);
}

/** `site=ams: frozen until Mon 7 Jan 2030 06:00 CET: stocktaking (calendar stores)`. */
export function freezeLine(freeze: ShownFreeze): string {
  return `${namesText(freeze.devices)}: ${freeze.isActive ? "frozen" : "freeze"} ${freezeText(freeze)}`;
}

export function freezeText({ calendar, zone, from, until, isActive, reason }: ShownFreeze): string {
  const times = spanText({ from: isActive ? undefined : timeOf(from), until: timeOf(until) }, zone);
  return `${times}: ${reason} (calendar ${calendar})`;
}

function timeOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : Date.parse(text);
}
