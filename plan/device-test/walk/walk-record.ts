/** What a walk sent, and what the device printed after each command. It has pseudonyms in place of secrets. */
import { z } from "zod";
import type { DialectSource } from "../../../codec/cli/dialect.ts";
import type { Line } from "../../../codec/cli/split-lines.ts";

const texts = z.array(z.string()).readonly();

const recordedStep = z.object({
  purpose: z
    .enum(["type", "remove", "trial", "restore"])
    .describe("A line of a file; the profile's removal; another way to remove that line; a return to the start."),
  origin: z.string().optional().describe("`FILE:LINE`."),
  blocks: texts,
  command: z.string(),
  opens: z.boolean().optional(),
  output: z.string(),
  isRefused: z.boolean(),
  change: z
    .object({ at: z.int(), removed: z.int(), added: texts })
    .optional()
    .describe("The rows of the configuration that differ afterwards."),
});

const walkPart = z.object({
  start: texts.describe("The rows of the configuration, indented by one space for each block."),
  steps: z.array(recordedStep).readonly(),
  skipped: z.array(z.object({ origin: z.string(), reason: z.string() })).readonly(),
});

export const FINDING_KINDS = ["default", "spelling", "removal", "effect", "refusal", "pattern"] as const;

const walkFinding = z.object({
  kind: z.enum(FINDING_KINDS),
  origin: z.string().optional(),
  command: z.string().describe("With its blocks."),
  message: z.string(),
  isRepaired: z.boolean().describe("The proposed profile predicts this command correctly."),
});

export const walkReport = z.object({
  format: z.literal("tenure-walk/1"),
  device: z.string(),
  profile: z.string(),
  commands: z.int(),
  findings: z.array(walkFinding).readonly(),
  proposal: z.object({ name: z.string(), yaml: z.string() }).optional().describe("A profile file with the repairs."),
  parts: z.array(walkPart).readonly(),
  dialect: (z.record(z.string(), z.unknown()) as z.ZodType<DialectSource>).describe("That of the profile."),
});

export type RecordedStep = z.output<typeof recordedStep>;
export type WalkPart = z.output<typeof walkPart>;
export type WalkFinding = z.output<typeof walkFinding>;
export type WalkReport = z.output<typeof walkReport>;

/** It precedes the text block of a line. */
const BODY = "\0";

export function rowsOf(lines: readonly Line[], indent = ""): readonly string[] {
  return lines.flatMap(({ text, body, children }) => [
    indent + text + (body === undefined ? "" : BODY + body),
    ...rowsOf(children, `${indent} `),
  ]);
}

export function linesOfRows(rows: readonly string[]): readonly Line[] {
  const top: Line[] = [];
  const open = [top];
  for (const [at, row] of rows.entries()) {
    const depth = Math.min(row.length - row.trimStart().length, open.length - 1);
    const [text = "", body] = row.trimStart().split(BODY);
    const children: Line[] = [];
    open[depth]?.push({ text, body, number: at + 1, children });
    open.splice(depth + 1, Infinity, children);
  }
  return top;
}

export function changeBetween(before: readonly string[], after: readonly string[]): RecordedStep["change"] {
  const shorter = Math.min(before.length, after.length);
  let at = 0;
  while (at < shorter && before[at] === after[at]) at += 1;
  let same = 0;
  while (at + same < shorter && before.at(-1 - same) === after.at(-1 - same)) same += 1;
  const change = { at, removed: before.length - at - same, added: after.slice(at, after.length - same) };
  return change.removed + change.added.length === 0 ? undefined : change;
}

export function withChange(rows: readonly string[], change: NonNullable<RecordedStep["change"]>): readonly string[] {
  return [...rows.slice(0, change.at), ...change.added, ...rows.slice(change.at + change.removed)];
}
