/** The tables and the machine's description, as docs/guides/sizing.md shows them. */
import { availableParallelism, cpus, totalmem } from "node:os";

export function markdownTable(head: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  return [line(head), `|${"---|".repeat(head.length)}`, ...rows.map(line)].join("\n");
}

export function formatSeconds(seconds: number): string {
  return `${seconds.toFixed(seconds < 100 ? 1 : 0)} s`;
}

export function formatMegabytes(megabytes: number): string {
  return megabytes < 1000 ? `${megabytes.toFixed(0)} MB` : `${(megabytes / 1024).toFixed(1)} GB`;
}

export function describeMachine(): string {
  const processor = `${availableParallelism()} cores (${cpus()[0]?.model.trim() ?? "unknown processor"})`;
  const memory = `${(totalmem() / 2 ** 30).toFixed(0)} GB of memory`;
  return `The machine has ${processor} and ${memory}, and runs Node ${process.versions.node}.`;
}
