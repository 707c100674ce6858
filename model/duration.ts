const UNIT_MS: Readonly<Record<string, number>> = { w: 604_800_000, d: 86_400_000, h: 3_600_000, m: 60_000, s: 1_000 };

export const MAX_DURATION_MS = 365 * 86_400_000;
export const DURATION_FORM = "a duration from 1s to 365d, such as 90s, 15m or 1h30m";

/** Milliseconds; undefined unless the text is `DURATION_FORM`. */
export function parseDuration(text: string): number | undefined {
  const total = text.includes("w") ? undefined : parseSpan(text);
  return total !== undefined && total > 0 && total <= MAX_DURATION_MS ? total : undefined;
}

/** Milliseconds of the distance between two times, such as `400d` or `2w3d`. It has no limit. */
export function parseSpan(text: string): number | undefined {
  if (!/^(?=.)(?:\d+w)?(?:\d+d)?(?:\d+h)?(?:\d+m)?(?:\d+s)?$/u.test(text)) return undefined;
  let total = 0;
  for (const [, amount, unit = ""] of text.matchAll(/(\d+)([wdhms])/gu)) total += Number(amount) * (UNIT_MS[unit] ?? 0);
  return total;
}

export function durationText(seconds: number): string {
  const parts = { h: Math.floor(seconds / 3600), m: Math.floor(seconds / 60) % 60, s: seconds % 60 };
  return Object.entries(parts)
    .map(([unit, amount]) => (amount === 0 ? "" : `${String(amount)}${unit}`))
    .join("");
}
