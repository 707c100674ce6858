/** A device during a walk. Each command is followed by a read, so no step relies on a prediction of the one before. */
import type { Dialect } from "../../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../../codec/cli/pattern.ts";
import type { Line } from "../../../codec/cli/split-lines.ts";
import { hasSecret, valueText } from "../../../codec/cli/statements.ts";
import type { Schema } from "../../../model/schema.ts";
import type { DataTree } from "../../../model/tree.ts";
import { type Printed, type PrintedLine, type Typed, printedOf } from "./printed.ts";
import type { RecordedStep } from "./walk-record.ts";

export interface WalkStep extends Typed, Pick<RecordedStep, "purpose" | "origin"> {
  /** Those in the command. Undefined: no pattern explains it, so they must be guessed. */
  readonly secrets: readonly string[] | undefined;
}

export interface StepAnswer {
  readonly output: string;
  readonly isRefused: boolean;
  /** The configuration afterwards. */
  readonly lines: readonly Line[];
}

export interface WalkDevice {
  readonly schema: Schema;
  readonly dialect: Dialect;
  readonly run: (step: WalkStep) => Promise<StepAnswer>;
  /** Whether this change may end Tenure's session, or its next login. */
  readonly isRisky: (before: DataTree, after: DataTree) => boolean;
  /** False when the walk should pause, and go on in a new session. */
  readonly hasTime: () => boolean;
  readonly skip: (origin: string, reason: string) => void;
}

export class Walker {
  readonly device: WalkDevice;
  /** The configuration before the walk. */
  readonly start: Printed;
  now: Printed;

  constructor(device: WalkDevice, start: readonly Line[], now: readonly Line[]) {
    this.device = device;
    this.start = printedOf(device.schema, device.dialect, start);
    this.now = printedOf(device.schema, device.dialect, now);
  }

  async send(step: WalkStep): Promise<StepAnswer> {
    const answer = await this.device.run(step);
    this.now = printedOf(this.device.schema, this.device.dialect, answer.lines);
    return answer;
  }

  get addedLines(): readonly PrintedLine[] {
    return this.now.lines.filter(({ key }) => !this.start.keys.has(key));
  }

  get lostLines(): readonly PrintedLine[] {
    return this.start.lines.filter(({ key }) => !this.now.keys.has(key));
  }
}

/** For a command that repeats words of this line. */
export function secretsOf({ placed, patterns }: PrintedLine): WalkStep["secrets"] {
  if (placed === undefined || patterns.some(({ name }) => name === UNMATCHED)) return undefined;
  return hasSecret(placed) ? [valueText(placed) ?? ""] : [];
}
