/** Finds a selector for a list of devices. */
import { compareText } from "../../model/compare-text.ts";
import { type SelectableDevice, filterDevices } from "../../model/device-selector.ts";

export interface ExactSelector {
  readonly text: string;
  /** The label values in it. */
  readonly values: readonly string[];
}

const PREFERRED = ["role", "site"];

/** `*`, one label or two that select these devices of the inventory and no other. */
export function exactSelector(
  names: readonly string[],
  inventory: readonly SelectableDevice[],
): ExactSelector | undefined {
  const wanted = new Set(names);
  const devices = inventory.filter(({ name }) => wanted.has(name));
  const rank = (key: string): number => (PREFERRED.includes(key) ? 0 : 1);
  const common = Object.entries(devices[0]?.labels ?? {})
    .filter(([key, value]) => devices.every(({ labels }) => labels?.[key] === value))
    .sort(([a], [b]) => rank(a) - rank(b) || compareText(a, b));
  const textOf = (terms: typeof common): string => terms.map((term) => term.join("=")).join(",") || "*";
  const isExact = (terms: typeof common): boolean => {
    const selected = filterDevices(textOf(terms), inventory);
    return selected.length === wanted.size && selected.every(({ name }) => wanted.has(name));
  };
  // Fewer labels never select fewer devices.
  if (!isExact(common)) return undefined;
  const pairs = common.flatMap((first, index) => common.slice(index + 1).map((second) => [first, second]));
  const terms = [[], ...common.map((each) => [each]), ...pairs].find(isExact);
  return terms && { text: textOf(terms), values: terms.map(([key, value]) => (value === "true" ? key : value)) };
}
