/** Temporal lets any client repeat a start that it finds in a history. A ticket limits how often that start is valid. */
import { randomUUID } from "node:crypto";

/** Allows for a difference between the clocks of Tenure and Temporal. */
const VALID_MS = 15 * 60_000;
/** The round that is due, and a missed one. */
const RUNS_AN_INTERVAL = 2;
const REMEMBERED = 50_000;

interface Ticket {
  readonly id: string;
  readonly issuedAt: number;
  /** Of a schedule. */
  readonly everyMs?: number | undefined;
}

export interface StartedRun {
  /** The id of the workflow, or that of its schedule. */
  readonly name: string;
  readonly runId: string;
  /** By Temporal's clock. */
  readonly startedAt: number;
}

export function newTicket(everyMs?: number): string {
  return JSON.stringify({ id: randomUUID(), issuedAt: Date.now(), everyMs } satisfies Ticket);
}

/** The runs that this process has admitted. */
export class UsedTickets {
  readonly #runs = new Map<string, readonly string[]>();

  /** A ticket admits one run soon after it was issued. That of a schedule also admits its rounds. Needs: it is authentic. */
  admits(ticket: string, { name, runId, startedAt }: StartedRun): boolean {
    const { id, issuedAt, everyMs } = JSON.parse(ticket) as Ticket;
    const round = everyMs === undefined ? undefined : `${name}/${everyMs}/${Math.floor(startedAt / everyMs)}`;
    if (round !== undefined && this.#runs.get(round)?.includes(runId) === true) return true;
    if (startedAt <= issuedAt + VALID_MS && this.#take(id, runId, 1)) return true;
    return round !== undefined && this.#take(round, runId, RUNS_AN_INTERVAL);
  }

  #take(key: string, runId: string, limit: number): boolean {
    const runs = this.#runs.get(key) ?? [];
    if (runs.includes(runId)) return true;
    if (runs.length >= limit) return false;
    this.#runs.set(key, [...runs, runId]);
    if (this.#runs.size > REMEMBERED) this.#runs.delete(this.#runs.keys().next().value ?? "");
    return true;
  }
}
