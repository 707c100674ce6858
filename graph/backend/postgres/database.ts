/** Connections to PostgreSQL. Every statement is a transaction of its own, so a frozen process holds no lock. */
import type { Client, QueryResultRow } from "pg";
import { errorMessage } from "../../../runtime/error-message.ts";
import { StoreError } from "../../store-error.ts";

/** Each lane has its own connections, so that nothing urgent queues behind a large document. */
const LANES = {
  lease: { connections: 2, timeoutMs: 5000 },
  locks: { connections: 2, timeoutMs: 15_000 },
  logs: { connections: 2, timeoutMs: 30_000 },
  bulk: { connections: 4, timeoutMs: 120_000 },
} as const;
export type Lane = keyof typeof LANES;

const CONNECT_TIMEOUT_MS = 5000;
/** The database gets this long to report its own time-out, which unlike ours proves that nothing was written. */
const ANSWER_MARGIN_MS = 2000;
/** The system's default is two hours, by when a firewall has forgotten an idle connection. */
const KEEPALIVE_MS = 30_000;
const INSUFFICIENT_PRIVILEGE = "42501";

export interface Database {
  /** Never holds a password. */
  readonly description: string;
  /** Error: `database-unavailable`; see `isUnanswered` and `sqlStateOf`. */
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
  readonly reject: (error: StoreError) => void;
}

interface Pool {
  readonly idle: Set<Client>;
  readonly waiting: Waiter[];
  busy: number;
}

/** Connects at the first statement, and again after a failure. Error: `wrong-storage` for a malformed URL. */
export async function connectDatabase(url: string): Promise<Database> {
  const description = describe(url);
  const { default: pg } = await import("pg");
  const pools = new Map<Lane, Pool>();
  const clients = new Set<Client>();
  let isClosed = false;

  function unavailable(reason: string, details: StoreError["details"] = {}): StoreError {
    return new StoreError("database-unavailable", `${description} is unavailable: ${reason}`, details);
  }

  function drop(client: Client): void {
    clients.delete(client);
    for (const { idle } of pools.values()) idle.delete(client);
    client.connection.stream.destroy();
  }

  async function connect(lane: Lane): Promise<Client> {
    if (isClosed) throw new Error("the connection was closed");
    const client = new pg.Client({
      connectionString: url,
      application_name: "tenure",
      keepAlive: true,
      keepAliveInitialDelayMillis: KEEPALIVE_MS,
    });
    clients.add(client);
    client.on("error", () => {
      drop(client);
    });
    try {
      await within(CONNECT_TIMEOUT_MS, startSession(client, lane));
      return client;
    } catch (error) {
      drop(client);
      throw error;
    }
  }

  async function take(lane: Lane, pool: Pool): Promise<Client> {
    const [idle] = pool.idle;
    if (idle !== undefined && pool.idle.delete(idle)) return idle;
    try {
      return await connect(lane);
    } catch (error) {
      const failure = unavailable(reasonOf(error));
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
    const client = await take(lane, pool);
    try {
      return (await within(LANES[lane].timeoutMs + ANSWER_MARGIN_MS, client.query<Row>(text, [...values]))).rows;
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
      drop(client);
      throw unavailable(reasonOf(error), { result: "unknown", sqlState });
    } finally {
      if (clients.has(client)) pool.idle.add(client);
    }
  }

  function disconnect(): void {
    for (const { waiting } of pools.values())
      for (const { reject } of waiting.splice(0)) reject(unavailable("the connection was closed"));
    for (const client of clients) drop(client);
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

/** A connection to a replica would read an old journal, and would stay there after the name points to the new primary. */
async function startSession(client: Client, lane: Lane): Promise<void> {
  await client.connect();
  await client.query(sessionSettings(LANES[lane].timeoutMs));
  const { rows } = await client.query("SELECT WHERE current_setting('transaction_read_only')::boolean");
  if (rows.length > 0) throw new Error("it is read-only; the URL must lead to the primary");
}

/** The epoch check needs `read committed`. Only `remote_apply` is stronger than `on`. */
function sessionSettings(timeoutMs: number): string {
  return `SET statement_timeout = ${String(timeoutMs)}; SET default_transaction_isolation = 'read committed';
    SELECT set_config('synchronous_commit', 'on', false) WHERE current_setting('synchronous_commit') <> 'remote_apply'`;
}

function describe(url: string): string {
  const parsed = URL.parse(url);
  // An unescaped "/", "?" or "#" in a password would put a part of it into the host or the path.
  if (
    parsed === null ||
    !/^postgres(ql)?:$/u.test(parsed.protocol) ||
    /@/u.test(parsed.pathname + parsed.search + parsed.hash)
  ) {
    throw new StoreError(
      "wrong-storage",
      "the PostgreSQL URL must have the form postgres://USER:PASSWORD@HOST:PORT/DATABASE, with special characters percent-encoded",
    );
  }
  return `PostgreSQL at ${parsed.host || (parsed.searchParams.get("host") ?? "localhost")}${parsed.pathname}`;
}

/** A host with several addresses fails with an AggregateError that has no message. */
function reasonOf(error: unknown): string {
  return errorMessage(error instanceof AggregateError ? (error.errors[0] as unknown) : error);
}

/** After a stall of this process, an answer that has arrived meanwhile is read before the time-out counts. */
function within<T>(milliseconds: number, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      setImmediate(reject, new Error(`no answer within ${String(milliseconds / 1000)} s`));
    }, milliseconds);
    void work.then(resolve, reject).finally(() => {
      clearTimeout(timer);
    });
  });
}
