/** One command at a time on a terminal: send it, skip to its echo, and collect the output up to the prompt. */
import type { Duplex } from "node:stream";
import { stripVTControlCharacters } from "node:util";
import type { ReplyTimeouts } from "../../plan/device/profile/write-rules.ts";
import type { ShellRules } from "../../plan/device/profile/cli-rules.ts";
import { ProviderError } from "../error.ts";
import { deviceText } from "../transport/device-text.ts";
import {
  MAX_REPLY_BYTES,
  type SessionLimits,
  configTooLarge,
  formatSeconds,
  remainingMs,
} from "../transport/limits.ts";
import { type Exchange, type ExchangeListener, REDACTED } from "../../plan/device-test/transcript.ts";

export interface Reply {
  readonly output: string;
  /** The last line, which waits for input. */
  readonly prompt: string;
}

export interface Expectation {
  /** For errors. Default: the command. */
  readonly shown?: string;
  /** Words that no error may quote. */
  readonly secrets?: readonly string[];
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
  readonly rules: ShellRules;
  /** Names in `dialect.reads`. */
  readonly skippedReads?: readonly string[] | undefined;
  readonly maxMessageBytes?: number | undefined;
  readonly onExchange?: ExchangeListener | undefined;
}

const TAIL = 600;
const SILENCE_MS = 2000;
const PAGER = /^\W*more\b.{0,12}--\W*$/iu;
const QUESTION = /[?:]$|\?\s*[[(].*[\])]$|\[confirm\]$|\by(?:es)?\/no?\b|\bpress .*(?:key|enter|return)/iu;
const MAX_ANSWERS = 100;
/** A supervisor's number, as in `r1(s1)#`, is no mode. */
const MODE = String.raw`\((?!s\d\))([^()]+)\)#$`;

export class Shell {
  readonly target: string;
  readonly rules: ShellRules;
  readonly skippedReads: readonly string[];
  /** The shortest time that a command has taken. */
  roundTripMs = Infinity;
  /** The prompt outside configuration mode. */
  prompt = "";
  readonly #stream: Duplex;
  readonly #options: ShellOptions;
  #received = "";
  #tail = "";
  #lastPrompt = "";
  #failure: ProviderError | undefined;
  #notify: (() => void) | undefined;

  constructor(stream: Duplex, options: ShellOptions) {
    this.target = options.target;
    this.rules = options.rules;
    this.skippedReads = options.skippedReads ?? [];
    this.#stream = stream;
    this.#options = options;
    const limit = options.maxMessageBytes ?? MAX_REPLY_BYTES;
    stream.setEncoding("utf8").on("data", (text: string) => {
      this.#received += text;
      this.#tail = (this.#tail + text).slice(-TAIL);
      if (this.#received.length > limit) this.#fail(configTooLarge(this.target, limit));
      this.#notify?.();
    });
    for (const event of ["end", "close", "error"])
      stream.on(event, () => {
        this.#fail(new ProviderError({ code: "Unreachable", message: `${this.target} closed the CLI session` }));
      });
  }

  readonly isPrompt = (line: string): boolean =>
    matchesAny([this.rules.prompt ?? "#$"], line) && !(line.endsWith("]") && QUESTION.test(line));

  /** Empty if the prompt names none. */
  modeOf(prompt: string): string {
    return new RegExp(this.rules.mode ?? MODE, "u").exec(prompt)?.[1] ?? "";
  }

  /** Until the session may send nothing more. */
  get timeLeftMs(): number {
    return this.#options.deadline - performance.now();
  }

  async run(command: string, expectation: Expectation = {}): Promise<string> {
    return (await this.send(command, expectation)).output;
  }

  /** For a command after which the prompt may differ. */
  async runAndLearn(command: string, expectation: Expectation = {}): Promise<string> {
    const reply = await this.send(command, { until: this.isPrompt, ...expectation });
    this.prompt = reply.prompt;
    return reply.output;
  }

  /** Answers the questions that the profile lists. Without a command, it only waits. After any error, the session is over. */
  async send(command: string | undefined, expectation: Expectation): Promise<Reply> {
    const { shown = command ?? "", until = (line: string) => line === this.prompt } = expectation;
    if (!mayAsk(command, expectation)) return this.#exchange(command, expectation);
    const answerTo = (line: string): string | undefined =>
      this.rules.questions?.find(({ asks, after = "" }) => matchesAny([asks], line) && matchesAny([after], shown))
        ?.answer;
    const orQuestion: Expectation = {
      ...expectation,
      shown,
      until: (line, before) => until(line, before) || answerTo(line) !== undefined,
    };
    let reply = await this.#exchange(command, orQuestion);
    for (let count = 0; count < MAX_ANSWERS; count += 1) {
      const answer = answerTo(reply.prompt);
      if (answer === undefined) return reply;
      const next = await this.#exchange(answer, { ...orQuestion, echo: answer });
      reply = { output: reply.output + next.output, prompt: next.prompt };
    }
    throw this.#leaveUnanswered(orQuestion);
  }

  async #exchange(command: string | undefined, expectation: Expectation): Promise<Reply> {
    const { timeout = "request", shown = command } = expectation;
    const limitMs = remainingMs(this.target, this.#options, this.#options.timeouts[`${timeout}Ms`]);
    const started = performance.now();
    const isOpen = this.#failure === undefined;
    if (command !== undefined && isOpen) {
      this.#received = this.#tail = "";
      this.#stream.write(`${command}\n`);
    }
    const timer = setTimeout(() => {
      const lastLine = timeout === "read" ? "" : this.#lastRow(expectation);
      this.#fail(timedOut(this.target, { command: shown, timeout, limitMs, lastLine }));
    }, limitMs);
    try {
      const reply = await this.#awaitReply(command, expectation);
      this.#lastPrompt = reply.prompt;
      if (command !== undefined) this.roundTripMs = Math.min(this.roundTripMs, performance.now() - started);
      this.#record({ command, ...reply }, expectation);
      return reply;
    } catch (error) {
      // After an earlier failure, the text belongs to another command, perhaps a read or a secret.
      if (isOpen) this.#record({ command, output: plain(this.#tail).replace(/^.*\n?/u, "") }, expectation);
      throw error;
    } finally {
      clearTimeout(timer);
    }
  }

  /** Without the login banner. A device may repeat any part of a secret, so the reply to one is left out too. */
  #record({ command, output, prompt }: Exchange, { secrets = [], timeout }: Expectation): void {
    const hasSecret = secrets.length > 0;
    this.#options.onExchange?.({
      command: hasSecret ? REDACTED : command,
      output: hasSecret || command === undefined ? "" : output,
      prompt: prompt && hasSecret ? deviceText(prompt, secrets) : prompt,
      isRead: timeout === "read",
    });
  }

  async #awaitReply(command: string | undefined, expectation: Expectation): Promise<Reply> {
    const { echo = command ?? "", isWhole, until } = expectation;
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure;
      const reply = this.#reply(echo, until) ?? (mayAsk(command, expectation) ? this.#gluedReply(echo) : undefined);
      if (reply !== undefined) {
        if (isWhole?.(reply.output) !== false || !(await this.#more(SILENCE_MS))) return reply;
        continue;
      }
      const isAsking = mayAsk(command, expectation) && this.#reply(echo, (line) => QUESTION.test(line)) !== undefined;
      if (!(await this.#more(isAsking ? SILENCE_MS : undefined))) throw this.#leaveUnanswered(expectation);
    }
  }

  /** Some messages lack their line break, so the unchanged prompt follows on the same line. */
  #gluedReply(echo: string): Reply | undefined {
    const prompt = this.#lastPrompt;
    if (echo === "" || !this.isPrompt(prompt)) return undefined;
    const reply = this.#reply(echo, (line) => line !== prompt && line.endsWith(prompt));
    return reply && { output: `${reply.output}${reply.prompt.slice(0, -prompt.length)}\n`, prompt };
  }

  /** Any key might mean yes, so the session is closed instead. */
  #leaveUnanswered(expectation: Expectation): ProviderError {
    const question = this.#lastRow(expectation);
    const message = `${this.target} asked "${question}" after "${expectation.shown ?? ""}", and Tenure did not answer. To answer it, add it to shell.questions in the profile`;
    this.#fail(new ProviderError({ code: "Unreachable", message }));
    return new ProviderError({
      code: "DeviceRejected",
      message,
      reports: [{ type: "application", tag: "operation-failed", severity: "error", message: question, info: [] }],
    });
  }

  /** Not the first row: an echo that was cut short may hold a part of a secret. */
  #lastRow({ secrets }: Expectation): string {
    const afterFirst = plain(this.#tail).replace(/^.*/u, "");
    return deviceText(rowsOf(afterFirst).at(-1) ?? "", secrets);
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

/** A login banner or a configuration can have any text. */
function mayAsk(command: string | undefined, { timeout }: Expectation): boolean {
  return command !== undefined && timeout !== "read";
}

interface Wait {
  readonly command: string | undefined;
  readonly timeout: string;
  readonly limitMs: number;
  readonly lastLine: string;
}

function timedOut(target: string, { command, timeout, limitMs, lastLine }: Wait): ProviderError {
  const after = command === undefined ? "the login" : `"${command}"`;
  const received = lastLine === "" ? "" : `; its last line was "${lastLine}"`;
  return new ProviderError({
    code: "Unreachable",
    message: `${target} showed no prompt within ${formatSeconds(limitMs)} after ${after}${received}`,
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
