/** Times for people, in the team's zone: the setting `timeZone`. Times are epoch milliseconds. */

export const DEFAULT_ZONE = "UTC";

/** For logs and tables: `2030-01-12 22:00:00 CET`, or `2030-01-12 21:00:00Z`. */
export function timestampText(time: number, zone = DEFAULT_ZONE): string {
  if (zone === DEFAULT_ZONE) return `${new Date(time).toISOString().slice(0, 19).replace("T", " ")}Z`;
  const { year, month, day, hour, minute, second } = partsOf(time, zone, "numeric");
  return `${year}-${month}-${day} ${hour}:${minute}:${second} ${zoneName(time, zone)}`;
}

/** `2030-01-12 22:00 CET`. */
export function minuteText(time: number, zone: string): string {
  return `${timestampText(time, zone).slice(0, 16)} ${zoneName(time, zone)}`;
}

/** For a window or a deadline: `Sat 12 Jan 2030 22:00 CET`. */
export function appointmentText(time: number, zone: string): string {
  const { weekday, day, month, year, hour, minute } = partsOf(time, zone, "named");
  return `${weekday} ${day} ${month} ${year} ${hour}:${minute} ${zoneName(time, zone)}`;
}

/** For a button: `Sat 22:00 CET` within the next six days, where a weekday names only one date. */
export function upcomingText(time: number, zone: string, now: number): string {
  if (time < now || time - now >= 6 * 86_400_000) return appointmentText(time, zone);
  const { weekday, hour, minute } = partsOf(time, zone, "named");
  return `${weekday} ${hour}:${minute} ${zoneName(time, zone)}`;
}

/** `from Sat 11 Jan 2031 22:00 CET until Sun 12 Jan 2031 02:00 CET`. */
export function spanText(
  { from, until }: { readonly from?: number | undefined; readonly until?: number | undefined },
  zone: string,
): string {
  const start = from === undefined ? [] : [`from ${appointmentText(from, zone)}`];
  const end = until === undefined ? [] : [`until ${appointmentText(until, zone)}`];
  return [...start, ...end].join(" ");
}

/** `CET` or `EST` where English has an abbreviation, otherwise the offset: `UTC+5:30`. */
export function zoneName(time: number, zone: string): string {
  if (zone === DEFAULT_ZONE) return zone;
  const names = (["americanName", "britishName"] as const).map((style) => partsOf(time, zone, style).timeZoneName);
  const abbreviation = names.find((name) => /^[A-Z]+$/u.test(name ?? ""));
  return abbreviation ?? (names[0] ?? zone).replace("GMT", "UTC");
}

const CLOCK = { year: "numeric", hour: "2-digit", minute: "2-digit", hourCycle: "h23" } as const;

const STYLES = {
  numeric: ["en-US", { ...CLOCK, month: "2-digit", day: "2-digit", second: "2-digit" }],
  named: ["en-US", { ...CLOCK, weekday: "short", month: "short", day: "numeric" }],
  americanName: ["en-US", { timeZoneName: "short" }],
  britishName: ["en-GB", { timeZoneName: "short" }],
} as const;

/** Creating a format takes about a hundred times as long as using one. */
const formats = new Map<string, Intl.DateTimeFormat>();

function partsOf(
  time: number,
  zone: string,
  style: keyof typeof STYLES,
): Partial<Record<Intl.DateTimeFormatPartTypes, string>> {
  const key = `${style} ${zone}`;
  const [locale, options] = STYLES[style];
  const format = formats.get(key) ?? new Intl.DateTimeFormat(locale, { ...options, timeZone: zone });
  formats.set(key, format);
  return Object.fromEntries(format.formatToParts(time).map(({ type, value }) => [type, value]));
}
