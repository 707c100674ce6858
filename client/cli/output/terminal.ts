import { createInterface } from "node:readline";
import { isatty } from "node:tty";
import { type Output, type Streams, escapedOutput, print, processStreams } from "../../../runtime/output.ts";

/** For programs or for people. */
export type OutputForm = "json" | "text";

/** What a command reads and writes, so that tests can run one inside their own process. */
export interface RawTerminal extends Streams {
  readonly environment: Readonly<Record<string, string | undefined>>;
  readonly errIsTerminal: boolean;
  /** Prompts and reads one line. Absent unless a person can see the output and type. */
  readonly ask?: ((prompt: string) => Promise<string>) | undefined;
}

/** Commands get only this one. */
export type Terminal = Omit<RawTerminal, keyof Output> & Output;

export function escapedTerminal(raw: RawTerminal): Terminal {
  return { ...raw, ...escapedOutput(raw) };
}

export function processTerminal(): RawTerminal {
  return {
    ...processStreams,
    environment: process.env,
    errIsTerminal: process.stderr.isTTY,
    ask: isatty(0) && process.stdout.isTTY ? ask : undefined,
  };
}

async function ask(prompt: string): Promise<string> {
  print.err(prompt);
  // oxlint-disable-next-line no-restricted-properties -- A person types the answer.
  const input = createInterface({ input: process.stdin, terminal: false });
  const line = await input[Symbol.asyncIterator]().next();
  input.close();
  return line.done === true ? "" : line.value;
}
