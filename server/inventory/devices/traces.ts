/** The traced sessions that workers have sent. They are kept in memory, until newer ones need the room. */
import { randomUUID } from "node:crypto";
import type { Trace, TracedSession } from "../../../model/trace.ts";
import { notFound } from "../../base/request-error.ts";

const SESSIONS_PER_DEVICE = 100;
const MAX_CHARACTERS = 128 * 2 ** 20;
/** A command that was killed does not close its trace. */
const OPEN_MS = 4 * 3_600_000;

interface Kept {
  readonly session: TracedSession;
  readonly characters: number;
  /** The traces that were open for its device. */
  readonly traces: readonly string[];
}

/** The trace of one command. It has devices by name, since a new device has no record. */
interface OpenTrace {
  readonly names: ReadonlySet<string>;
  /** On the clock of `performance.now()`. */
  readonly until: number;
  sessions: number;
}

export class Traces {
  readonly #open = new Map<string, OpenTrace>();
  /** Oldest first. */
  readonly #kept = new Set<Kept>();

  open(names: readonly string[]): string {
    const id = randomUUID();
    this.#open.set(id, { names: new Set(names), until: performance.now() + OPEN_MS, sessions: 0 });
    return id;
  }

  close(id: string): Trace {
    const open = this.#open.get(id);
    if (open === undefined)
      throw notFound("unknown-run", "the trace is lost: the server has restarted, or it was open for four hours");
    this.#open.delete(id);
    const found = this.#traceOf(({ traces }) => traces.includes(id));
    const omitted = open.sessions - found.sessions.length;
    return omitted === 0 ? found : { ...found, omitted };
  }

  /** For the reference of a device. */
  flagFor(name: string): { readonly isTraced?: true } {
    return this.#openFor(name).length === 0 ? {} : { isTraced: true };
  }

  add(session: TracedSession): void {
    const open = this.#openFor(session.device);
    for (const [, each] of open) each.sessions += 1;
    const characters = session.events.reduce((sum, { text }) => sum + text.length, 1_000);
    this.#kept.add({ session, characters, traces: open.map(([id]) => id) });
    const own = [...this.#kept].filter((each) => each.session.device === session.device);
    for (const old of own.slice(0, -SESSIONS_PER_DEVICE)) this.#kept.delete(old);
    let total = [...this.#kept].reduce((sum, each) => sum + each.characters, 0);
    for (const old of this.#kept) {
      if (total <= MAX_CHARACTERS) return;
      total -= old.characters;
      this.#kept.delete(old);
    }
  }

  ofDevice(name: string): Trace {
    return this.#traceOf(({ session }) => session.device === name);
  }

  #openFor(name: string): readonly (readonly [string, OpenTrace])[] {
    for (const [id, { until }] of this.#open) if (until < performance.now()) this.#open.delete(id);
    return [...this.#open].filter(([, { names }]) => names.has(name));
  }

  /** A session is sent at its end, and may have outlasted a later one. */
  #traceOf(isWanted: (kept: Kept) => boolean): Trace {
    const sessions = [...this.#kept].filter(isWanted).map(({ session }) => session);
    return {
      format: "tenure-trace/1",
      sessions: sessions.sort((a, b) => Date.parse(a.started) - Date.parse(b.started)),
    };
  }
}
