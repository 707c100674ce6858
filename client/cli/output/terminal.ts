import { createInterface } from "node:readline";
import { isatty } from "node:tty";

/** For programs or for people. */
export type OutputForm = "json" | "text";

/** What a command reads and writes, so that tests can run one inside their own process. */
export interface Terminal {
  out(text: string): void;
  err(text: string): void;
  readonly environment: Readonly<Record<string, string | undefined>>;
  /** Whether standard output and standard error are terminals. */
  readonly outIsTerminal: boolean;
  readonly errIsTerminal: boolean;
  /** Prompts and reads one line. Absent unless a person can see the output and type. */
  readonly ask?: ((prompt: string) => Promise<string>) | undefined;
}

export function processTerminal(): Terminal {
  return {
    out: (text) => process.stdout.write(text),
    err: (text) => process.stderr.write(text),
    environment: process.env,
    outIsTerminal: process.stdout.isTTY,
    errIsTerminal: process.stderr.isTTY,
    ask: isatty(0) && process.stdout.isTTY ? ask : undefined,
  };
}

async function ask(prompt: string): Promise<string> {
  process.stderr.write(prompt);
  const input = createInterface({ input: process.stdin, terminal: false });
  const line = await input[Symbol.asyncIterator]().next();
  input.close();
  return line.done === true ? "" : line.value;
}
