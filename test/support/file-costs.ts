/** The time that each test file takes. */
import { readFileSync } from "node:fs";

export interface FileCost {
  readonly file: string;
  readonly wallSeconds: number;
  /** Of the file's process, and of the child processes that it has waited for. Undefined without Linux's `/proc`. */
  readonly cpuSeconds: number | undefined;
}

const MOST_LISTED = 30;
const TICKS_A_SECOND = 100;
const COUNTED = Symbol.for("tenure.countedCpuSeconds");

/** The CPU time since the last call in this process, or since its start. A process runs one file at a time. */
export function takeCpuSeconds(): number | undefined {
  if (process.platform !== "linux") return undefined;
  const stat = readFileSync("/proc/self/stat", "utf8");
  // utime, stime, cutime and cstime; the name before them may contain spaces.
  const ticks = stat
    .slice(stat.lastIndexOf(")") + 2)
    .split(" ")
    .slice(11, 15);
  const total = ticks.reduce((sum, each) => sum + Number(each), 0) / TICKS_A_SECOND;
  const store = globalThis as { [COUNTED]?: number };
  const before = store[COUNTED] ?? 0;
  store[COUNTED] = total;
  return total - before;
}

/** The costliest files, by CPU time where it is known, then each area and the sum. `.ci/run` repeats these lines. */
export function costTable(costs: readonly FileCost[], areaOf: (file: string) => string): string {
  const areas = [...new Set(costs.map(({ file }) => areaOf(file)))].map((area) => {
    const own = costs.filter(({ file }) => areaOf(file) === area);
    return total(own, `${area}, `);
  });
  return [
    ...costliestFirst(costs)
      .slice(0, MOST_LISTED)
      .map((cost) => `cost: ${line(cost)}`),
    ...costliestFirst(areas).map((cost) => `area: ${line(cost)}`),
    `sum:  ${line(total(costs, ""))}`,
  ].join("\n");
}

function costliestFirst(costs: readonly FileCost[]): readonly FileCost[] {
  const weight = ({ cpuSeconds, wallSeconds }: FileCost): number => cpuSeconds ?? wallSeconds;
  return costs.toSorted((a, b) => weight(b) - weight(a));
}

function total(costs: readonly FileCost[], prefix: string): FileCost {
  const known = costs.flatMap(({ cpuSeconds }) => cpuSeconds ?? []);
  const sum = (values: readonly number[]): number => values.reduce((a, b) => a + b, 0);
  return {
    file: `${prefix}${costs.length} ${costs.length === 1 ? "file" : "files"}`,
    cpuSeconds: known.length === 0 ? undefined : sum(known),
    wallSeconds: sum(costs.map(({ wallSeconds }) => wallSeconds)),
  };
}

function line({ file, cpuSeconds, wallSeconds }: FileCost): string {
  const seconds = (value: number | undefined): string => (value?.toFixed(1) ?? "-").padStart(7);
  return `${seconds(cpuSeconds)} s CPU ${seconds(wallSeconds)} s elapsed  ${file}`;
}
