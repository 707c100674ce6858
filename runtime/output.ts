/** The one place that escapes what Tenure's programs print. */
import { visibleBlock } from "../model/visible-text.ts";

/** Tenure's own escape sequences. They travel beside the text, so that no text can imitate them. */
export interface Controls {
  readonly before?: string;
  readonly after?: string;
}

export interface Streams {
  out(text: string): void;
  err(text: string): void;
  readonly outIsTerminal: boolean;
}

export type Output = Readonly<Record<"out" | "err", (text: string, controls?: Controls) => void>>;

/** Standard output is exact in a pipe or file. Standard error carries no data, so it is always escaped. */
export function escapedOutput(streams: Streams): Output {
  return {
    out: (text, { before = "", after = "" } = {}) =>
      streams.out(before + (streams.outIsTerminal ? visibleBlock(text) : text) + after),
    err: (text, { before = "", after = "" } = {}) => streams.err(before + visibleBlock(text) + after),
  };
}

export const processStreams: Streams = {
  out: (text) => process.stdout.write(text),
  err: (text) => process.stderr.write(text),
  get outIsTerminal() {
    return process.stdout.isTTY;
  },
};

export const print: Output = escapedOutput(processStreams);
