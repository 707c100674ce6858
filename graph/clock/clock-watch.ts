/** Compares the clock with the machine's uptime, and keeps a log of its jumps. */
import { join } from "node:path";
import type { FileOperations } from "../disk/files.ts";
import { type FoldedLog, openFoldedLog } from "../disk/folded-log.ts";
import type { Journal } from "../journal/journal.ts";
import type { ChainPosition } from "../journal/record-line.ts";
import { type ClockHistory, type ClockJump, TOLERANCE_MS, isSetting, reverses, sizeOf, totalOf } from "./jumps.ts";
import type { UptimeSource } from "./machine-uptime.ts";
import { neededJumps } from "./open-jumps.ts";

interface Reading {
  readonly time: number;
  /** The newest journal record then. */
  readonly record: number;
  readonly uptime?: number | undefined;
  readonly bootId?: string | undefined;
}

interface Table extends Omit<ClockHistory, "now"> {
  readonly seen?: Reading;
}

interface WatchOptions extends UptimeSource {
  readonly folder: string;
  readonly files: FileOperations;
  readonly journal: Pick<Journal, "last" | "segmentEnds">;
  readonly clock: () => Date;
}

export class ClockWatch {
  readonly #options: WatchOptions;
  readonly #log: FoldedLog<Table, Table>;
  /** The log with the jumps that are not saved yet. */
  #known: Table;
  /** The newest record that has a time, although it may not be written yet. */
  #stamped: number;
  #previous: Pick<Reading, "time" | "uptime"> | undefined;

  static async open(options: WatchOptions): Promise<ClockWatch> {
    const log = await openFoldedLog<Table, Table>({
      path: join(options.folder, "clock.jsonl"),
      name: "log of clock jumps",
      files: options.files,
      empty: { jumps: [], accepted: 0 },
      apply: (_, next) => next,
      compactBytes: 64 * 1024,
      lazy: true,
    });
    return new ClockWatch(options, log);
  }

  private constructor(options: WatchOptions, log: FoldedLog<Table, Table>) {
    const { last } = options.journal;
    this.#options = options;
    this.#log = log;
    this.#stamped = last.n;
    this.#known = withinJournal(log.table, last.n);
    this.#previous = lastReading(log.table, options);
  }

  /** Reads the clock. Writes nothing. */
  history(): ClockHistory {
    const now = this.#options.clock().getTime();
    const uptime = this.#options.uptime?.();
    const jump = this.#jumpTo(now, uptime);
    this.#previous = { time: now, uptime };
    if (jump !== undefined) this.#known = { ...this.#known, jumps: [...this.#known.jumps, jump] };
    return { now, jumps: this.#known.jumps, accepted: this.#known.accepted };
  }

  /** The time for the next records, up to number `last`. A jump is durable before any record that follows it. */
  async stamp(last: number): Promise<Date> {
    const { now, jumps } = this.history();
    this.#stamped = last;
    if (jumps !== this.#log.table.jumps) await this.save();
    return new Date(now);
  }

  /** After a reboot, the time since the last save or record counts as downtime. */
  async save(): Promise<void> {
    const { now: time, jumps, accepted } = this.history();
    const seen = { time, record: this.#stamped, uptime: this.#previous?.uptime, bootId: this.#options.bootId };
    await this.#log.record(() => ({ seen, jumps, accepted }));
  }

  /** The record that is furthest ahead of the clock, unless the clock was accepted after it and is not repeating time. */
  ahead(): (ChainPosition & { readonly aheadMs: number }) | undefined {
    const { now, accepted, jumps } = this.history();
    const newSteps = jumps.filter(({ isMeasured, isAccepted }) => isMeasured === true && isAccepted !== true);
    const isRepeating = totalOf(newSteps) < -TOLERANCE_MS && newSteps.some(({ from }) => from - now > TOLERANCE_MS);
    const ends = this.#options.journal.segmentEnds().filter(({ n }) => isRepeating || n > accepted);
    const ahead = ends.map((end) => ({ ...end, aheadMs: Date.parse(end.time) - now }));
    return ahead.filter(({ aheadMs }) => aheadMs > TOLERANCE_MS).sort((a, b) => b.aheadMs - a.aheadMs)[0];
  }

  /** Records that the clock is right, and the records that are ahead of it are wrong. */
  async accept(): Promise<Date> {
    const jumps = this.history().jumps.map((jump): ClockJump => ({ ...jump, isAccepted: true }));
    this.#known = { jumps, accepted: this.#options.journal.last.n };
    await this.save();
    return this.#options.clock();
  }

  /** Deletes the jumps that matter only to the history before `oldest`, and to no running version. */
  async trim(oldest: { readonly record: number; readonly time: string }, earliestVersion?: number): Promise<void> {
    const history = this.history();
    const jumps = neededJumps(history, oldest, earliestVersion);
    if (jumps.length === history.jumps.length) return;
    this.#known = { ...this.#known, jumps };
    await this.save();
  }

  close(): Promise<void> {
    return this.#log.close();
  }

  #jumpTo(to: number, uptime: number | undefined): ClockJump | undefined {
    const previous = this.#previous;
    if (previous === undefined) return undefined;
    const elapsed = uptime === undefined || previous.uptime === undefined ? undefined : uptime - previous.uptime;
    const jump = { record: this.#stamped, from: previous.time + Math.round(elapsed ?? 0), to };
    if (Math.abs(sizeOf(jump)) <= TOLERANCE_MS) return undefined;
    if (elapsed !== undefined) return { ...jump, kind: "step", isMeasured: true };
    const kind = this.#unmeasuredKind(jump);
    return kind && { ...jump, kind };
  }

  #unmeasuredKind(jump: Omit<ClockJump, "kind">): ClockJump["kind"] | undefined {
    if (sizeOf(jump) < 0) return this.#log.table.seen === undefined ? "inherited" : "step";
    const last = this.#known.jumps.filter(isSetting).at(-1);
    if (last !== undefined && reverses(jump, last)) return "step";
    return this.#options.uptime === undefined ? undefined : "downtime";
  }
}

/** From before this start. It has an uptime only if the machine has been up since then. */
function lastReading({ seen }: Table, options: WatchOptions): Pick<Reading, "time" | "uptime"> | undefined {
  if (seen !== undefined && isOfThisBoot(seen, options)) return seen;
  const { last } = options.journal;
  if (last.n > (seen?.record ?? 0)) return { time: Date.parse(last.time) };
  return seen && { time: seen.time };
}

/** A container may count its uptime from its own start. */
function isOfThisBoot(seen: Reading, { bootId, uptime }: UptimeSource): boolean {
  if (bootId === undefined || uptime === undefined || seen.uptime === undefined) return false;
  return seen.bootId === bootId && seen.uptime <= uptime();
}

/** After a restore or a loss of data, the journal uses record numbers again. */
function withinJournal(table: Table, last: number): Table {
  if (table.seen === undefined || table.seen.record <= last) return table;
  const jumps = table.jumps.map((jump) => ({ ...jump, record: Math.min(jump.record, last) }));
  return { jumps, accepted: Math.min(table.accepted, last) };
}
