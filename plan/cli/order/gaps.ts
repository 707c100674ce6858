/** A gap is a time between two commands in which the device does something that neither configuration does. */
import { type InstancePath, formatInstancePath } from "../../../model/path.ts";
import type { KeptPath } from "../access/paths/kept-path.ts";
import { type PlacedLine, pathOf, quotedLine } from "../placed-lines.ts";
import type { Channel } from "../policy/channels.ts";
import type { Command } from "./session.ts";

export interface Gap {
  readonly code: string;
  readonly message: string;
  /** The lines that are missing for a time. For a gap in a policy, the line that creates the peer or uses the filter. */
  readonly paths: readonly InstancePath[];
  /** The line whose command opens the gap. */
  readonly cause: InstancePath;
  /** Of several gaps with one subject, the first is reported. */
  readonly subject: string;
  /** Set if no plan may have this gap: what to do instead. */
  readonly remedy?: string;
}

const NAMED_LINES = 3;

export function missingLinesGap({ shown, path, mayKeep }: Command, lines: readonly PlacedLine[]): Gap {
  const verb = mayKeep === true ? "may remove" : "removes";
  const message = `${JSON.stringify(shown)} ${verb} ${linesText(lines)} until ${lines.length === 1 ? "it is" : "they are"} written again`;
  return { code: "missing-lines", message, paths: lines.map(pathOf), cause: path, subject: formatInstancePath(path) };
}

export function pathGap({ shown, path }: Command, { name, lines }: KeptPath): Gap {
  const message = `${JSON.stringify(shown)} interrupts ${name}`;
  return { code: "interrupted-path", message, paths: lines.map(pathOf), cause: path, subject: name };
}

export function replacementGap(line: PlacedLine, blockers: readonly PlacedLine[]): Gap {
  const message = `${linesText(blockers)} must be removed before ${quotedLine(line)} is written`;
  return {
    code: "removed-first",
    message,
    paths: blockers.map(pathOf),
    cause: pathOf(line),
    subject: linesText(blockers),
  };
}

export function policyGap({ shown, path }: Command, kind: "leak" | "loss", { name, line }: Channel): Gap {
  const harm =
    kind === "loss"
      ? "loses routes that both configurations pass"
      : "may pass routes that neither configuration allows";
  const message = `${name} ${harm}, from ${JSON.stringify(shown)} until its change is complete`;
  return { code: `route-${kind}`, message, paths: [pathOf(line)], cause: path, subject: `${kind} ${name}` };
}

export function shutdownGap({ name, line }: Channel, cause: PlacedLine): Gap {
  const message = `${name} loses routes and its session, because it is shut down while ${quotedLine(cause)} changes`;
  return { code: "held-peer", message, paths: [pathOf(line)], cause: pathOf(cause), subject: `loss ${name}` };
}

export function forbiddenGapProblem(gaps: readonly Gap[]): string | undefined {
  const gap = gaps.find(({ remedy }) => remedy !== undefined);
  return gap?.remedy && `no order of commands is safe: ${gap.message}. ${gap.remedy}`;
}

export function linesText(lines: readonly PlacedLine[]): string {
  const named = lines.slice(0, NAMED_LINES).map(quotedLine).join("; ");
  return lines.length > NAMED_LINES ? `${named} and ${String(lines.length - NAMED_LINES)} more` : named;
}
