/** Compares the output that a page shows with that of a run. */

export interface Output {
  readonly code: number | null;
  readonly out: string;
  readonly err: string;
}

export const PLAN_ID = /\bp-[a-z0-9]{8}\b/gu;

/** Values that differ in each run. */
const VOLATILE: readonly (readonly [RegExp, string])[] = [
  [/\b[a-z]-[a-z0-9]{8}\b/gu, "ID"],
  [/(?<=\bprocess )\d+/gu, "PID"],
  [/SHA256:[\w+/]{43}/gu, "KEY"],
  [/\b[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}\b/gu, "UUID"],
  [/\b[0-9a-f]{7,}\b/gu, "HASH"],
  [/\b\d{4}-\d\d-\d\d(?:[ T]\d\d:\d\d(?::\d\d(?:\.\d+)?)?(?:Z| CES?T)?)?/gu, "TIME"],
  [/\b\d\d:\d\d:\d\dZ?/gu, "TIME"],
  [/\b[A-Z][a-z]{2} \d\d? [A-Z][a-z]{2} \d{4} \d\d:\d\d [A-Z]+/gu, "TIME"],
  [/(?<=127\.0\.0\.1(?::| port ))\d+/gu, "PORT"],
  [/\b(?:\d+(?:\.\d+)? ?(?:ms|s|m|min) ago|just now)\b/gu, "RECENTLY"],
  [/\s+/gu, " "],
];

/** On a terminal, `tenure approve` asks, so Tenure prints the command without a digest. */
export function asOnTerminal(text: string): string {
  return text.replace(/(?<=\btenure approve p-[a-z0-9]{8}) --digest [0-9a-f]+/gu, "");
}

function masked(line: string): string {
  return VOLATILE.reduce((text, [pattern, mask]) => text.replace(pattern, mask), asOnTerminal(line)).trim();
}

const escaped = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|]/gu, "\\$&");

/** `...` inside a line stands for any text. */
function isSameLine(shown: string, printed: string): boolean {
  return new RegExp(`^${masked(shown).split("...").map(escaped).join(".*")}$`, "u").test(masked(printed));
}

const linesOf = (text: string): readonly string[] => text.split("\n").filter((line) => line.trim() !== "");

/**
 * The printed line for each shown one, or undefined if the page does not show this output. A line `...` stands for any
 * lines. Standard error has progress messages, so a page may show any of its lines, at any place.
 */
export function matchOutput(shown: readonly string[], { out, err }: Output): ReadonlyMap<string, string> | undefined {
  const lines = linesOf(out);
  const errors = linesOf(err);
  const wanted = linesOf(shown.join("\n"));
  const failed = new Set<string>();

  function match(next: number, at: number): Map<string, string> | undefined {
    if (next === wanted.length) return at === lines.length ? new Map() : undefined;
    if (failed.has(`${next} ${at}`)) return undefined;
    failed.add(`${next} ${at}`);
    const line = wanted[next];
    if (line.trim() === "...") return match(next + 1, at) ?? (at < lines.length ? match(next, at + 1) : undefined);
    const isNext = at < lines.length && isSameLine(line, lines[at]);
    const asOutput = isNext ? match(next + 1, at + 1)?.set(line, lines[at]) : undefined;
    const error = errors.find((each) => isSameLine(line, each));
    return asOutput ?? (error === undefined ? undefined : match(next + 1, at)?.set(line, error));
  }
  return match(0, 0);
}
