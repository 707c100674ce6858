/** Connections to PostgreSQL. Every statement is a transaction of its own, so a frozen process holds no lock. */
import type { Client, QueryResultRow } from "pg";
import { errorMessage } from "../../../runtime/error-message.ts";
import { StoreError } from "../../store-error.ts";
import { parseConnectionUrl } from "./connection-url.ts";

/** Each lane has its own connections, so that nothing urgent queues behind a large document. */
const LANES = {
  lease: { connections: 2, timeoutMs: 5000 },
  locks: { connections: 2, timeoutMs: 15_000 },
  logs: { connections: 2, timeoutMs: 30_000 },
  bulk: { connections: 4, timeoutMs: 120_000 },
} as const;
export type Lane = keyof typeof LANES;

/** The database gets this long to report its own time-out, which unlike ours proves that nothing was written. */
const ANSWER_MARGIN_MS = 2000;
const INSUFFICIENT_PRIVILEGE = "42501";

export interface Database {
  /** Never holds a password. */
  readonly description: string;
  /** Runs one statement. Error: `database-unavailable`; see `isUnanswered` and `sqlStateOf`. */
  query<Row extends QueryResultRow>(lane: Lane, text: string, values?: readonly unknown[]): Promise<readonly Row[]>;
  /** Fails the statements that are running or waiting. */
  disconnect(): void;
  close(): Promise<void>;
}

/** The statement was sent, and may have been committed. */
export function isUnanswered(error: unknown): boolean {
  return error instanceof StoreError && error.details["result"] === "unknown";
}

export function sqlStateOf(error: unknown): unknown {
  return error instanceof StoreError ? error.details["sqlState"] : undefined;
}

interface Waiter {
  readonly resolve: () => void;
  readonly reject: (error: unknown) => void;
}

interface Pool {
  readonly idle: Set<Client>;
  readonly waiting: Waiter[];
  busy: number;
}

/** Connects at the first statement, and again after a failure. Error: `wrong-storage` for a malformed URL. */
export async function connectDatabase(url: string): Promise<Database> {
  const parsed = parseConnectionUrl(url, process.env);
  const { description } = parsed;
  // A server without a database does not load the driver.
  const { default: pg } = await import("pg");
  const { Connections } = await import("./connections.ts");
  const { ReadOnlyServer, runStatement, within } = await import("./statement.ts");
  const pools = new Map<Lane, Pool>();
  const connections = new Connections(parsed, (client) => {
    for (const { idle } of pools.values()) idle.delete(client);
  });
  let isClosed = false;

  function unavailable(reason: string, details: StoreError["details"] = {}): StoreError {
    return new StoreError("database-unavailable", `${description} is unavailable: ${reason}`, details);
  }

  async function take(pool: Pool): Promise<Client> {
    const [idle] = pool.idle;
    if (idle !== undefined && pool.idle.delete(idle)) return idle;
    try {
      if (isClosed) throw unavailable("the connection was closed");
      return await connections.open();
    } catch (failure) {
      for (const { reject } of pool.waiting.splice(0)) reject(failure);
      throw failure;
    }
  }

  async function run<Row extends QueryResultRow>(
    lane: Lane,
    pool: Pool,
    text: string,
    values: readonly unknown[],
  ): Promise<readonly Row[]> {
    const client = await take(pool);
    try {
      const { timeoutMs } = LANES[lane];
      return await within(timeoutMs + ANSWER_MARGIN_MS, runStatement<Row>(client, timeoutMs, text, values));
    } catch (error) {
      const sqlState = error instanceof pg.DatabaseError ? error.code : undefined;
      // Classes 08, 57P, 58 and XX end the session, possibly after the commit. A translated severity counts as fatal.
      if (
        error instanceof pg.DatabaseError &&
        !/^(08|57P|58|XX)/u.test(sqlState ?? "XX") &&
        error.severity === "ERROR"
      ) {
        const advice =
          sqlState === INSUFFICIENT_PRIVILEGE ? ". The user must own the database and Tenure's tables" : "";
        const message = `${description} refused a statement: ${error.message}${advice}`;
        throw new StoreError("database-unavailable", message, { sqlState });
      }
      connections.drop(client);
      throw unavailable(errorMessage(error), error instanceof ReadOnlyServer ? {} : { result: "unknown", sqlState });
    } finally {
      if (connections.has(client)) pool.idle.add(client);
    }
  }

  function disconnect(): void {
    for (const { waiting } of pools.values())
      for (const { reject } of waiting.splice(0)) reject(unavailable("the connection was closed"));
    connections.dropAll();
  }

  return {
    description,
    async query<Row extends QueryResultRow>(lane: Lane, text: string, values: readonly unknown[] = []) {
      const pool = pools.get(lane) ?? { idle: new Set(), waiting: [], busy: 0 };
      pools.set(lane, pool);
      if (pool.busy < LANES[lane].connections) pool.busy += 1;
      else await new Promise<void>((resolve, reject) => pool.waiting.push({ resolve, reject }));
      try {
        return await run<Row>(lane, pool, text, values);
      } finally {
        const next = pool.waiting.shift();
        if (next === undefined) pool.busy -= 1;
        else next.resolve();
      }
    },
    disconnect,
    async close() {
      isClosed = true;
      const idle = [...pools.values()].flatMap((pool) => [...pool.idle]);
      await Promise.allSettled(idle.map((client) => within(1000, client.end())));
      disconnect();
    },
  };
}
