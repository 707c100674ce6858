/** Sends a list of commands up to the first that fails, and keeps the journal ahead of the device. */
import { tookEffect } from "../../../plan/apply/cli/command-effects.ts";
import { readPoints } from "../../../plan/apply/cli/read-points.ts";
import type { Command } from "../../../plan/cli/commands.ts";
import { ProviderError, isProviderError } from "../../error.ts";
import type { ConfigRead } from "../../read.ts";
import type { Change, CommandProgress } from "../../write.ts";
import { readInMode } from "../read-running.ts";
import type { Shell } from "../shell.ts";
import { type Mechanism, refusal } from "./mechanism.ts";
import { type Answer, sendPatiently } from "./send-command.ts";
import { withIdentities } from "../../../codec/cli/line-identity.ts";

/** After a crash, this many commands at most may or may not have been sent. */
const BATCH = 50;

export interface Sending {
  readonly shell: Shell;
  readonly mechanism: Mechanism;
  readonly change: Change;
  readonly commands: readonly Command[];
  /** Recovery relies on it: no command is sent later than this after a report of progress. */
  readonly leaseMs: number;
  /** On the clock of `performance.now()`. Set if the lines act under a running rollback timer. */
  readonly deadline: number | undefined;
}

export class CommandSender {
  readonly notices = new Set<string>();
  progress: CommandProgress = { accepted: 0, sent: 0 };
  readonly #sending: Sending;
  readonly #readPoints: readonly number[];
  #reserved = { sent: 0, until: 0 };

  constructor(sending: Sending) {
    const { mechanism, deadline, commands } = sending;
    this.#sending = sending;
    // A device that undoes the change itself needs no record of what each line did.
    this.#readPoints = mechanism.isAtomic || deadline !== undefined ? [] : readPoints(commands);
  }

  async sendAll(topMode: string): Promise<void> {
    const { commands } = this.#sending;
    const modes = [topMode];
    for (const [at, command] of commands.entries()) {
      await this.reserve(at);
      this.progress = { accepted: at, sent: at + 1, failed: at };
      const answer = await this.#send(command, modes);
      await this.#settle(command, answer);
      await this.#retractIfHidden(command, answer, modes);
      this.progress = { accepted: at + 1, sent: at + 1 };
      if (answer.output !== "") this.notices.add(answer.output);
    }
  }

  /** Call it before the command with this index, or before the commit that follows the last. */
  async reserve(at: number): Promise<void> {
    const { shell, mechanism, change, commands, leaseMs, deadline = Infinity } = this.#sending;
    if (performance.now() > deadline) throw outOfTime(shell);
    if (at < this.#reserved.sent && performance.now() < this.#reserved.until) return;
    const sent = Math.min(at + BATCH, this.#readPoints.find((point) => point > at) ?? commands.length);
    await change.onProgress?.({ accepted: mechanism.isAtomic ? 0 : at, sent });
    this.#reserved = { sent, until: performance.now() + leaseMs };
  }

  #send(command: Command, modes: string[]): Promise<Answer> {
    return sendPatiently(this.#sending.shell, command, modes, () => this.reserve(this.progress.accepted));
  }

  /** Throws unless the next command may follow. */
  async #settle(command: Command, { kind, output, prompt }: Answer): Promise<void> {
    const { shell, change } = this.#sending;
    if (kind === "refused") {
      this.progress = { ...this.progress, isRefused: true };
      throw refusal(shell, command.shown, output);
    }
    if (kind === "wrong-mode") throw refusal(shell, command.shown, `${output} (the unexpected prompt ${prompt})`);
    const isInDoubt = kind === "unknown" && command.changes.length > 0;
    const isReadPoint = this.#readPoints.includes(this.progress.sent);
    const read = isInDoubt || isReadPoint ? await this.#read(prompt) : undefined;
    if (isReadPoint && read !== undefined) await change.onProgress?.({ ...this.progress, read });
    if (!isInDoubt || (read !== undefined && tookEffect(command, read.tree))) return;
    const finding =
      read === undefined
        ? "the configuration could not be read to verify the line"
        : "the running configuration does not show its effect";
    throw refusal(shell, command.shown, `${output} (${finding}; if this is only a notice, add it to shell.warnings)`);
  }

  /** No undo would find a line that reads do not show. An undo itself restores such a line, shown or not. */
  async #retractIfHidden(command: Command, { prompt }: Answer, modes: string[]): Promise<void> {
    const { shell, change } = this.#sending;
    if (command.retraction === undefined || change.undo !== undefined) return;
    const read = await this.#read(prompt);
    if (read === undefined || tookEffect(command, read.tree)) return;
    const { text, shown, reason } = command.retraction;
    await this.reserve(this.progress.accepted);
    const { kind, output } = await this.#send({ ...command, text, shown }, modes);
    if (kind !== "accepted") throw refusal(shell, shown, output);
    this.progress = { ...this.progress, isRefused: true };
    const finding = `no error, but it does not show the line, so Tenure sent ${JSON.stringify(shown)}`;
    throw refusal(shell, command.shown, `${finding}. ${reason}`);
  }

  /** Undefined if the device cannot show its configuration in this mode. */
  async #read(prompt: string): Promise<ConfigRead | undefined> {
    const { shell, mechanism, change } = this.#sending;
    if (mechanism.show === undefined) return undefined;
    try {
      const read = await readInMode(shell, mechanism.show, prompt, change.base.tree.schema);
      return { ...read, tree: withIdentities(read.tree, change.identify) };
    } catch (error) {
      if (isProviderError(error) && error.code === "ProtocolError") return undefined;
      throw error;
    }
  }
}

function outOfTime(shell: Shell): ProviderError {
  const message = `the commands for ${shell.target} took half of the rollback timer; raise confirmWindow, or split the change`;
  return new ProviderError({ code: "LimitExceeded", message, reports: refusal(shell, "", message).reports });
}
