/**
 * Sends a statement and its settings as one implicit transaction, in one write that ends with the commit. A pooler
 * cannot separate them, the session keeps nothing, and the database never waits for this process while it holds a row.
 */
import pg, { type Client, type QueryResult, type QueryResultRow } from "pg";

const READ_ONLY_TRANSACTION = "25006";

/** Nothing was written. A replica's journal is old, so what was read is not returned. */
export class ReadOnlyServer extends Error {
  constructor() {
    super("it is read-only; the URL must lead to the primary");
  }
}

export class NoAnswer extends Error {}

/**
 * The epoch check needs `read committed`; `SET TRANSACTION` would log a warning. Only `remote_apply` is stronger than
 * `on`. A takeover finds stuck writers by the application's name.
 */
function settings(timeoutMs: number): readonly string[] {
  return [
    "SET transaction_isolation = 'read committed'",
    `SELECT current_setting('transaction_read_only') AS read_only,
       set_config('statement_timeout', '${String(timeoutMs)}', true),
       set_config('application_name', 'tenure', true),
       set_config('synchronous_commit',
         CASE current_setting('synchronous_commit') WHEN 'remote_apply' THEN 'remote_apply' ELSE 'on' END, true)`,
  ];
}

type Results<Row extends QueryResultRow> = readonly [QueryResult, QueryResult<{ read_only: string }>, QueryResult<Row>];

/** Rejects with the driver's error, or with `ReadOnlyServer`. */
export async function runStatement<Row extends QueryResultRow>(
  client: Client,
  timeoutMs: number,
  text: string,
  values: readonly unknown[] = [],
): Promise<readonly Row[]> {
  const config = { text, values: [...values], queryMode: "extended" };
  const results = await new Promise<unknown>((resolve, reject) => {
    const query = new pg.Query(config, (error, result) => {
      if (!error) resolve(result);
      else
        reject(
          error instanceof pg.DatabaseError && error.code === READ_ONLY_TRANSACTION ? new ReadOnlyServer() : error,
        );
    });
    const submit = query.submit.bind(query);
    query.submit = (connection) => {
      connection.stream.cork();
      for (const setting of settings(timeoutMs)) {
        connection.parse({ name: "", text: setting, types: [] }, true);
        connection.bind({}, true);
        connection.describe({ type: "P" }, true);
        connection.execute({}, true);
      }
      submit(connection);
      connection.stream.uncork();
    };
    client.query(query);
  });
  const [, server, { rows }] = results as Results<Row>;
  if (server.rows[0]?.read_only !== "off") throw new ReadOnlyServer();
  return rows;
}

/** After a stall of this process, an answer that has arrived meanwhile is read before the time-out counts. */
export function within<T>(milliseconds: number, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => {
      setImmediate(reject, new NoAnswer(`no answer within ${String(milliseconds / 1000)} s`));
    }, milliseconds);
    void work.then(resolve, reject).finally(() => {
      clearTimeout(timer);
    });
  });
}
