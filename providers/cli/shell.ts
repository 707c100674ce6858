/** One command at a time on a terminal: send it, skip to its echo, and collect the output up to the prompt. */
import type { Duplex } from "node:stream";
import { broadSecretStart } from "../../codec/cli/broad-secrets.ts";
import { secretStart } from "../../codec/cli/secret-words.ts";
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
import type { TraceListener } from "../../model/trace.ts";
import { ReceivedText, lastRow } from "./received-text.ts";
import { withoutNoise } from "./terminal-noise.ts";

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
  /** A last line that ends the reply if nothing follows it for a moment. */
  readonly untilSilent?: (line: string) => boolean;
  /** False if the prompt may be a part of the output, as in a banner. The reply then ends only after a silence. */
  readonly isWhole?: (output: string) => boolean;
  /** Then Ctrl-C is sent. */
  readonly stopAfterSeconds?: number | undefined;
}

export interface ShellOptions extends SessionLimits {
  readonly target: string;
  readonly timeouts: ReplyTimeouts;
  readonly rules: ShellRules;
  /** Names in `dialect.reads`. */
  readonly skippedReads?: readonly string[] | undefined;
  readonly maxMessageBytes?: number | undefined;
  readonly trace?: TraceListener | undefined;
}

/** As `shown`, it names the wait for the first prompt. */
export const LOGIN = "the login";
const SILENCE_MS = 2000;
const MOMENT_MS = 500;
const QUESTION = /[?:]$|\?\s*[[(].*[\])]$|\[confirm\]$|\by(?:es)?\/no?\b|\bpress .*(?:key|enter|return)/iu;
/** A row that may wait for input, unlike a line of configuration. */
const WAITING = /[#>$%:?\]-]$|\b(?:more|press|continue)\b/iu;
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
  /** A guard has found that the account lacks rights. The device may then call a forbidden command invalid. */
  isRestricted = false;
  /** By command, the device's reply. */
  readonly refusedSetup = new Map<string, string>();
  readonly #stream: Duplex;
  readonly #options: ShellOptions;
  #received = new ReceivedText();
  /** A prompt that the profile does not describe, without its last character. */
  #learnedStem: string | undefined;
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
      this.#received.add(text);
      if (this.#received.length > limit) this.#fail(configTooLarge(this.target, limit));
      this.#notify?.();
    });
    for (const event of ["end", "close", "error"])
      stream.on(event, () => {
        this.#fail(new ProviderError({ code: "Unreachable", message: `${this.target} closed the CLI session` }));
      });
  }

  readonly isPrompt = (line: string): boolean =>
    (matchesAny([this.rules.prompt ?? "#$"], line) || this.#isLearned(line)) &&
    !(line.endsWith("]") && QUESTION.test(line));

  /** It also stands for the same prompt at another privilege level. */
  learnPrompt(line: string): void {
    this.#learnedStem = line.slice(0, -1);
  }

  #isLearned(line: string): boolean {
    const stem = this.#learnedStem;
    return stem !== undefined && /[#>$%]$/u.test(line) && samePrompt(line, stem + line.slice(-1));
  }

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
    const { shown = command ?? "", until = (line: string) => samePrompt(line, this.prompt) } = expectation;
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
    const { timeout = "request", shown = command, secrets } = expectation;
    const { trace } = this.#options;
    const limitMs = remainingMs(this.target, this.#options, this.#options.timeouts[`${timeout}Ms`]);
    const started = performance.now();
    const isOpen = this.#failure === undefined;
    if (command !== undefined && isOpen) {
      this.#received = new ReceivedText();
      this.#stream.write(`${command}\n`);
      trace?.({ kind: "sent", text: command, secrets });
    }
    const timer = setTimeout(() => {
      const lastLine = this.#lastRow(expectation);
      this.#fail(timedOut(this, { after: describe(shown), timeout, limitMs, lastLine }));
    }, limitMs);
    const { stopAfterSeconds: seconds } = expectation;
    const stop = seconds === undefined ? undefined : setTimeout(() => this.#stream.write("\x03"), seconds * 1000);
    try {
      const reply = await this.#awaitReply(command, expectation);
      this.#lastPrompt = reply.prompt;
      if (command !== undefined) this.roundTripMs = Math.min(this.roundTripMs, performance.now() - started);
      trace?.({ kind: "received", text: reply.output + reply.prompt, secrets });
      return reply;
    } catch (error) {
      // After an earlier failure, the text belongs to another command, perhaps a read or a secret.
      const echo = command === undefined ? "" : /^.*\n?/u;
      if (isOpen) trace?.({ kind: "received", text: this.#received.text.replace(echo, ""), secrets });
      throw error;
    } finally {
      clearTimeout(timer);
      clearTimeout(stop);
    }
  }

  async #awaitReply(command: string | undefined, expectation: Expectation): Promise<Reply> {
    const { echo = command ?? "", isWhole, until, untilSilent } = expectation;
    for (;;) {
      if (this.#failure !== undefined) throw this.#failure;
      if (this.#received.turnPage()) this.#stream.write(" ");
      const reply = this.#reply(echo, until) ?? (mayAsk(command, expectation) ? this.#gluedReply(echo) : undefined);
      if (reply !== undefined) {
        if (isWhole?.(reply.output) !== false || !(await this.#more(SILENCE_MS))) return reply;
        continue;
      }
      const likely = untilSilent && this.#reply(echo, untilSilent);
      if (likely !== undefined) {
        if (!(await this.#more(MOMENT_MS))) return likely;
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
    const message = `${this.target} asked "${question}" after ${describe(expectation.shown)}, and Tenure did not answer. To answer it, add it to shell.${expectation.shown === LOGIN ? "loginQuestions" : "questions"} in the profile`;
    this.#fail(new ProviderError({ code: "Unreachable", message }));
    return new ProviderError({
      code: "DeviceRejected",
      message,
      reports: [{ type: "application", tag: "operation-failed", severity: "error", message: question, info: [] }],
    });
  }

  /** Not the first row if it is an echo, which may hold a part of a secret. Nor a line of a configuration. */
  #lastRow({ secrets, shown, timeout }: Expectation): string {
    const { tail } = this.#received;
    const row = rowsOf(shown === LOGIN ? tail : tail.replace(/^.*/u, "")).at(-1) ?? "";
    if (timeout !== "read") return deviceText(row, secrets);
    const maybeSecret = secretStart(row) !== undefined || broadSecretStart(row, []) !== undefined;
    return WAITING.test(row) && !maybeSecret ? deviceText(row) : "";
  }

  #reply(echo: string, until: Expectation["until"] = (line) => samePrompt(line, this.prompt)): Reply | undefined {
    const { tail } = this.#received;
    // Comware may ring the bell after its prompt.
    const prompt = lastRow(tail).replaceAll("\x07", "").trim();
    if (!until(prompt, tail)) return undefined;
    const { text } = this.#received;
    const start = outputStart(text, echo);
    if (start === undefined) return undefined;
    const output = text.slice(start, text.lastIndexOf("\n") + 1);
    return { output: withoutNoise(output, this.rules.noise), prompt };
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

/** After the row that ends with the echo. Some terminals add a space to it. */
function outputStart(text: string, echo: string): number | undefined {
  if (echo === "") return text.startsWith("\n") ? 1 : 0;
  for (const row of [`${echo}\n`, `${echo} \n`]) {
    const at = text.indexOf(row);
    if (at >= 0) return at + row.length;
  }
  return undefined;
}

/** A prompt may mark unsaved changes and count the commands: `* sw1.12 #`. */
export function samePrompt(a: string, b: string): boolean {
  const steady = (prompt: string): string => prompt.replace(/^\* ?|\.\d+(?= [#>]$)/gu, "");
  return a === b || (a !== "" && steady(a) === steady(b));
}

function describe(shown = ""): string {
  return shown === LOGIN ? LOGIN : `"${shown}"`;
}

/** One sentence for each, for a warning or an error. */
export function refusedSetup({ refusedSetup: refused }: Shell): readonly string[] {
  return Array.from(refused, ([command, reply]) => `the setup command "${command}" was refused: ${reply}`);
}

/** A login banner or a configuration can have any text. */
function mayAsk(command: string | undefined, { timeout }: Expectation): boolean {
  return command !== undefined && timeout !== "read";
}

interface Wait {
  readonly after: string;
  readonly timeout: string;
  readonly limitMs: number;
  readonly lastLine: string;
}

function timedOut(shell: Shell, { after, timeout, limitMs, lastLine }: Wait): ProviderError {
  const facts = [
    `${shell.target} showed no prompt within ${formatSeconds(limitMs)} after ${after}`,
    ...(lastLine === "" ? [] : [`its last line was "${lastLine}"`]),
    ...refusedSetup(shell),
  ];
  return new ProviderError({
    code: "Unreachable",
    message: facts.join("; "),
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
