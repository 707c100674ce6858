/** Numbers that a device accepts in several notations and prints in one. */

const SIGNIFICANT_DIGITS = 6;

/** As C's `%g` prints it: `1250000` is `1.25e+06`, and `1e3` is `1000`. */
export function float(text: string): string | undefined {
  if (!/^\d{1,30}(?:\.\d+)?(?:e[+-]?\d{1,2})?$/iu.test(text)) return undefined;
  const rounded = Number(Number(text).toPrecision(SIGNIFICANT_DIGITS));
  const isPlain = rounded === 0 || (rounded >= 1e-4 && rounded < 10 ** SIGNIFICANT_DIGITS);
  return isPlain ? String(rounded) : rounded.toExponential().replace(/(?<=e[+-])\d$/u, "0$&");
}

/** 32 bits, without leading zeros: `0x0A` is `0xa`. */
export function hex(text: string): string | undefined {
  return /^0x[\da-fA-F]{1,8}$/u.test(text) ? `0x${Number(text).toString(16)}` : undefined;
}
