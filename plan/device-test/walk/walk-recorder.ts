/** Records a part of a walk without its secrets. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import type { Line } from "../../../codec/cli/split-lines.ts";
import { CliRedaction, withLastReplaced, withoutGuessedSecret } from "../../trace/cli-secrets.ts";
import { type RecordedStep, type WalkPart, changeBetween, linesOfRows, rowsOf } from "./walk-record.ts";
import type { StepAnswer, WalkStep } from "./walker.ts";

export class WalkRecorder {
  readonly #dialect: Dialect;
  readonly #redaction: CliRedaction;
  readonly #start: readonly string[];
  readonly #steps: RecordedStep[] = [];
  readonly #skipped: WalkPart["skipped"][number][] = [];
  #rows: readonly string[];

  constructor(dialect: Dialect, start: readonly Line[]) {
    this.#dialect = dialect;
    this.#redaction = new CliRedaction(dialect);
    this.#start = rowsOf(this.#redaction.lines(start));
    this.#rows = this.#start;
  }

  add({ secrets, ...step }: WalkStep, { output, isRefused, lines }: StepAnswer): void {
    const { names, unknown } = this.#redaction;
    const rows = rowsOf(this.#redaction.lines(lines));
    const nested = linesOfRows([...step.blocks, "."].map((text, depth) => " ".repeat(depth) + text));
    const command =
      secrets === undefined
        ? withoutGuessedSecret(step.command, names, this.#dialect.secrets, step.blocks)
        : secrets.reduce((text, secret) => withLastReplaced(text, secret, names.of(secret)), step.command);
    const hidden = step.command.split(" ").filter((word) => !command.split(" ").includes(word));
    const change = changeBetween(this.#rows, rows);
    const added = [...new Set(change?.added).difference(new Set(this.#rows))];
    const [head = ""] = command.split("\n");
    if (secrets !== undefined && step.purpose !== "restore") unknown.allow(head);
    if (added.length > 0 && added.every((row) => this.#redaction.isKnown(row.trim()))) unknown.allowKeywords(head);
    this.#steps.push({
      ...step,
      blocks: rowsOf(this.#redaction.lines(nested))
        .slice(0, -1)
        .map((row) => row.trim()),
      command,
      output: names.concealKnown(this.#redaction.message(output), hidden),
      isRefused,
      change,
    });
    this.#rows = rows;
  }

  skip(origin: string, reason: string): void {
    this.#skipped.push({ origin, reason: this.#redaction.message(reason) });
  }

  /** A later line may have shown that a word of an earlier one is a secret, or is none. */
  part(): WalkPart {
    const { names, unknown } = this.#redaction;
    const conceal = (text: string): string => unknown.masked(names.conceal(text));
    return {
      start: this.#start.map(conceal),
      steps: this.#steps.map(({ blocks, command, output, change, ...step }) => ({
        ...step,
        blocks: blocks.map(conceal),
        command: conceal(command),
        output: unknown.withoutEcho(names.conceal(output), [...blocks, command]),
        change: change && { ...change, added: change.added.map(conceal) },
      })),
      skipped: this.#skipped.map(({ origin, reason }) => ({ origin, reason: names.conceal(reason) })),
    };
  }
}
