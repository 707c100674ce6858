/** One command at a time on a terminal: send it, skip to its echo, and collect the output up to the prompt. */
import type { Duplex } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import type { ReplyTimeouts } from "../../plan/device/profile/write-rules.ts";
import { ProviderError } from "../error.ts";
import {
  MAX_REPLY_BYTES,
  type SessionLimits,
  configTooLarge,
  formatSeconds,
  remainingMs,
} from "../transport/limits.ts";

export interface Reply {
  readonly output: string;
  /** The last line, which waits for input. */
  readonly prompt: string;
}

export interface Expectation {
  /** For errors. Default: the command. */
  readonly shown?: string;
  readonly timeout?: "request" | "read" | "commit";
  /** Default: the command. Empty for input that is not echoed. */
  readonly echo?: string;
  /** Gets the last line, and the text before it. Default: the exact prompt. */
  readonly until?: (line: string, before: string) => boolean;
  /** False if the prompt may be a part of the output, as in a banner. The reply then ends only after a silence. */
  readonly isWhole?: (output: string) => boolean;
}

export interface ShellOptions extends SessionLimits {
  readonly target: string;
  readonly timeouts: ReplyTimeouts;
  readonly anyPrompt: RegExp;
}

const TAIL = 600;
const SILENCE_MS = 2000;
const PAGER = /^\W*more\b.{0,12}--\W*$/iu;

export class Shell {
  readonly target: string;
  /** The prompt outside configuration mode. */
  prompt = "";
  readonly #stream: Duplex;
  readonly #options: ShellOptions;
  #received = "";
  #tail = "";
  #failure: ProviderError | undefined;
  #notify: (() => void) | undefined;

  constructor(stream: Duplex, options: ShellOptions) {
    this.target = options.target;
    this.#stream = stream;
    this.#options = options;
    stream.setEncoding("utf8").on("data", (text: string) => {
      this.#received += text;
      this.#tail = (this.#tail + text).slice(-TAIL);
      if (this.#received.length > MAX_REPLY_BYTES) this.#fail(configTooLarge(this.target));
      this.#notify?.();
    });
    for (const event of ["end", "close", "error"])
      stream.on(event, () => {
        this.#fail(new ProviderError({ code: "Unreachable", message: `${this.target} closed the CLI session` }));
      });
  }

  readonly isPrompt = (line: string): boolean => this.#options.anyPrompt.test(line);

  async run(command: string, expectation: Expectation = {}): Promise<string> {
    return (await this.send(command, expectation)).output;
  }

  /** For a command after which the prompt may differ. */
  async runAndLearn(command: string, expectation: Expectation = {}): Promise<string> {
    const reply = await this.send(command, { until: this.isPrompt, ...expectation });
    this.prompt = reply.prompt;
    return reply.output;
  }

  /** Without a command, it only waits. After any error, the session is over. */
  async send(command: string | undefined, expectation: Expectation): Promise<Reply> {
    const { timeout = "request", shown = command, echo = command ?? "", isWhole } = expectation;
    const limitMs = remainingMs(this.target, this.#options, this.#options.timeouts[`${timeout}Ms`]);
    if (command !== undefined && this.#failure === undefined) {
      this.#received = this.#tail = "";
      this.#stream.write(`${command}\n`);
    }
    const timer = setTimeout(() => {
      this.#fail(timedOut(this.target, shown, timeout, limitMs));
    }, limitMs);
    try {
      for (;;) {
        if (this.#failure !== undefined) throw this.#failure;
        const reply = this.#reply(echo, expectation.until);
        if (reply !== undefined && (isWhole?.(reply.output) !== false || !(await this.#more(SILENCE_MS)))) return reply;
        if (reply === undefined) await this.#more();
      }
    } finally {
      clearTimeout(timer);
    }
  }

  #reply(echo: string, until: Expectation["until"] = (line) => line === this.prompt): Reply | undefined {
    const tail = plain(this.#tail);
    const prompt = tail.slice(tail.lastIndexOf("\n") + 1).trim();
    if (PAGER.test(prompt)) {
      const remedy = "put the command that turns paging off in shell.setup of the profile";
      throw new ProviderError({ code: "ProtocolError", message: `${this.target} pages its output`, remedy });
    }
    if (!until(prompt, tail)) return undefined;
    const text = plain(this.#received);
    const start = echo === "" ? 0 : text.indexOf(`${echo}\n`);
    return start < 0
      ? undefined
      : { output: text.slice(start + echo.length, text.lastIndexOf("\n") + 1).replace(/^\n/u, ""), prompt };
  }

  #more(limitMs?: number): Promise<boolean> {
    return new Promise((resolve) => {
      const timer = limitMs === undefined ? undefined : setTimeout(resolve, limitMs, false);
      this.#notify = () => {
        clearTimeout(timer);
        resolve(true);
      };
    });
  }

  #fail(error: ProviderError): void {
    if (this.#failure !== undefined) return;
    this.#failure = error;
    this.#stream.destroy();
    this.#notify?.();
  }
}

function plain(text: string): string {
  return stripVTControlCharacters(text).replace(/[\r\0]/gu, "");
}

function timedOut(target: string, command: string | undefined, timeout: string, limitMs: number): ProviderError {
  return new ProviderError({
    code: "Unreachable",
    message: `${target} showed no prompt within ${formatSeconds(limitMs)} after ${command === undefined ? "the login" : `"${command}"`}`,
    details: [{ fieldPath: `timeouts.${timeout}`, description: "exceeded" }],
    remedy: `raise timeouts.${timeout}, or correct shell.prompt in the profile`,
  });
}

export function matchesAny(patterns: readonly string[] | undefined, line: string): boolean {
  return patterns?.some((pattern) => new RegExp(pattern, "u").test(line)) === true;
}

export function rowsOf(output: string): readonly string[] {
  return output
    .split("\n")
    .map((row) => row.trim())
    .filter(Boolean);
}
