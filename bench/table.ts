/** The table for people. */
import type { Figure } from "./figure.ts";
import { describeMachine } from "./markdown.ts";

export function formatTable(figures: readonly Figure[]): string {
  const head = ["figure", "ours", "peer", "ratio", "wall ours/peer", "goal", ""];
  const rows = figures.map((figure) => [
    figure.name,
    formatValue(figure.ours, figure.unit),
    formatValue(figure.peer, figure.unit),
    figure.ratio === null ? "-" : figure.ratio.toFixed(2),
    wall(figure),
    figure.goal ?? "",
    figure.met === null ? (figure.reason === undefined ? "" : "not measured") : figure.met ? "met" : "MISSED",
  ]);
  const widths = head.map((name, column) => Math.max(name.length, ...rows.map((row) => row[column]!.length)));
  const line = (cells: readonly string[]): string => {
    return cells
      .map((cell, column) => cell.padEnd(widths[column]!))
      .join("  ")
      .trimEnd();
  };
  const notes = figures.flatMap(({ name, note, reason }) => [
    ...(note === undefined ? [] : [`${name}: ${note}`]),
    ...(reason === undefined ? [] : [`${name}: not measured: ${reason}`]),
  ]);
  return [line(head), ...rows.map(line), "", ...notes, ...guideTables(figures)].join("\n");
}

function guideTables(figures: readonly Figure[]): readonly string[] {
  const tables = figures.flatMap(({ markdown }) => markdown ?? []);
  if (tables.length === 0) return [];
  return ["For docs/guides/sizing.md:", ...tables, describeMachine()].map((block) => `\n${block}`);
}

function wall({ oursWall, peerWall }: Figure): string {
  if (oursWall === undefined) return "-";
  return `${oursWall.toFixed(2)} / ${peerWall === undefined ? "-" : peerWall.toFixed(2)}`;
}

function formatValue(value: number | null, unit: Figure["unit"]): string {
  if (value === null) return "-";
  switch (unit) {
    case "s":
      return `${value.toFixed(3)} s`;
    case "us/leaf":
      return `${value.toFixed(2)} us/leaf`;
    case "bytes/leaf":
      return `${value.toFixed(0)} B/leaf`;
    case "bytes/item":
      return `${value.toFixed(0)} B/item`;
    case "rows/s":
      return `${value.toFixed(0)} rows/s`;
    case "events":
      return `${value.toFixed(0)} events`;
    case "MB":
      return `${value.toFixed(value < 10 ? 2 : 0)} MB`;
    case "times":
      return `${value.toFixed(2)} times`;
  }
}
