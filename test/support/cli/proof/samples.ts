/** A few lines that together use every part of a grammar. All combinations would be thousands. */

export type Samples = readonly string[];

/** `["a", "b", "c"]` and `["1", "2"]` give `a 1`, `b 2` and `c 1`. */
export function inSequence(parts: readonly Samples[]): Samples {
  const length = Math.max(1, ...parts.map((part) => part.length));
  return Array.from({ length }, (_, at) =>
    parts
      .map((part) => part[at % part.length])
      .filter(Boolean)
      .join(" "),
  );
}

/** Each option alone, then all in reverse, which shows the order that the router stores. */
export function inAnyOrder(options: readonly Samples[]): Samples {
  const all = options.map(([first]) => first).reverse();
  return [...options.flat(), all.join(" ")];
}

/** One value, then two in descending order, which shows whether the router sorts them. */
export function repeated([first, second = first]: Samples): Samples {
  return [first, `${second} ${first}`];
}

/** Includes the lowest, which is often a hidden default. */
export function numbersIn(lowest: number, highest: number): Samples {
  const start = Math.max(lowest, 0);
  const numbers = [Math.min(start + 12, highest), Math.min(start + 24, highest), start];
  return [...new Set(numbers)].map(String);
}

/** By the placeholder in FRR's `list`. */
export const WORDS: Readonly<Record<string, Samples>> = {
  "A.B.C.D": ["192.0.2.1", "192.0.2.2"],
  "A.B.C.D/M": ["10.0.0.0/8", "10.64.0.0/10"],
  "X:X::X:X": ["2001:db8::1", "2001:db8::2"],
  "X:X::X:X/M": ["fd00::/8", "fd40::/10"],
  "X:X:X:X:X:X": ["02:00:00:00:00:01", "02:00:00:00:00:02"],
  "X:X:X:X:X:X/M": ["02:00:00:00:00:01"],
  "AA:NN": ["64500:9", "64500:10"],
  "AA:BB:CC": ["64500:1:9", "64500:1:10"],
  "ASN:NN_OR_IP-ADDRESS:NN": ["64500:9", "64500:10"],
  RT: ["64500:9", "64500:10"],
  RTLIST: ["64500:9", "64500:10"],
  ASNUM: ["64510", "64511"],
  FILENAME: ["/var/tmp/one", "/var/tmp/two"],
  PATH: ["/var/tmp/one", "/var/tmp/two"],
  BANDWIDTH: ["1250000", "2e5"],
  BITPATTERN: ["0x0A", "0x00000011"],
  PERCENTAGE: ["0.5", "2"],
  METRIC: ["12", "24"],
  "HH:MM:SS": ["01:00:00", "02:00:00"],
  MONTH: ["Jan", "Feb"],
  WORD: ["ONE", "TWO"],
};
