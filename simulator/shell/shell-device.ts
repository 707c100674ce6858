/** The state that the logins of a simulated IOS or EOS device share. */
import { type Block, type Platform, parseConfig, printConfig } from "./config-lines.ts";

export interface PendingChange {
  readonly before: Block;
  readonly seconds: number;
  readonly started: Date;
  /** The EOS session, or the IOS user. */
  readonly owner: string;
}

export class ShellDevice {
  readonly platform: Platform;
  running: Block;
  startup: string;
  pending: PendingChange | undefined;
  /** The uncommitted sessions of EOS. */
  readonly sessions = new Map<string, Block>();
  #timer: NodeJS.Timeout | undefined;

  constructor(platform: Platform, config: string) {
    this.platform = platform;
    this.running = parseConfig(config);
    this.startup = this.text();
  }

  text(): string {
    return printConfig(this.running, this.platform);
  }

  linesOf(start: string): readonly Block[] {
    return this.running.lines.filter(({ text }) => text.startsWith(start));
  }

  startTimer(owner: string, seconds: number): void {
    this.pending = { before: structuredClone(this.running), seconds, started: new Date(), owner };
    this.#timer = setTimeout(() => {
      this.settle("revert");
    }, seconds * 1000).unref();
  }

  settle(how: "confirm" | "revert"): void {
    clearTimeout(this.#timer);
    if (how === "revert") this.running = this.pending?.before ?? this.running;
    this.pending = undefined;
  }
}
