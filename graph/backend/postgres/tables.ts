import { randomUUID } from "node:crypto";
import { FORMAT_VERSION, newerFormat } from "../../journal/format-marker.ts";
import { StoreError } from "../../store-error.ts";
import type { Database } from "./database.ts";

export const UNDEFINED_TABLE = "42P01";

export interface DatabaseIdentity {
  /** Made with the tables. */
  readonly identity: string;
  /** Differs in a database that was restored from a dump, but not in a physical replica. */
  readonly storageId: string;
}

/**
 * `epoch` is unique so that PostgreSQL treats it as a key: changing it waits for the writes that hold the row
 * `FOR KEY SHARE`, while renewing the lease does not. A file is its chunks in order, and always has one at position 0.
 */
function createTables(identity: string): string {
  return `DO $$ BEGIN
    PERFORM pg_advisory_xact_lock(hashtext('tenure_tables'));
    CREATE TABLE IF NOT EXISTS tenure_leader (
      single boolean PRIMARY KEY DEFAULT true CHECK (single),
      schema_version integer NOT NULL,
      identity text NOT NULL,
      epoch bigint NOT NULL UNIQUE DEFAULT 0,
      holder text NOT NULL DEFAULT '',
      address text,
      since timestamptz NOT NULL DEFAULT now(),
      expires timestamptz NOT NULL DEFAULT '-infinity'
    );
    CREATE TABLE IF NOT EXISTS tenure_chunks (
      path text COLLATE "C" NOT NULL,
      position bigint NOT NULL,
      bytes bytea NOT NULL,
      modified timestamptz NOT NULL DEFAULT now(),
      PRIMARY KEY (path, position)
    );
    CREATE TABLE IF NOT EXISTS tenure_writes (
      term text NOT NULL,
      log text NOT NULL,
      epoch bigint NOT NULL,
      writes bigint NOT NULL,
      PRIMARY KEY (term, log)
    );
    INSERT INTO tenure_leader (schema_version, identity)
      SELECT ${String(FORMAT_VERSION)}, '${identity}' WHERE NOT EXISTS (SELECT FROM tenure_leader);
  END $$`;
}

/** Creates the tables on first use. Errors: `journal-newer`, `database-unavailable`. */
export async function prepareTables(database: Database): Promise<DatabaseIdentity> {
  if (!(await hasTables(database, ["tenure_leader", "tenure_writes"])))
    await database.query("logs", createTables(randomUUID()));
  return readIdentity(database);
}

/** Only a leader raises the version. An earlier release then refuses to start, even as a standby. */
export async function markTables(database: Database, epoch: number): Promise<void> {
  const raise = "UPDATE tenure_leader SET schema_version = $1 WHERE schema_version < $1 AND epoch = $2";
  await database.query("lease", raise, [FORMAT_VERSION, epoch]);
}

export async function hasTables(database: Database, names = ["tenure_leader"]): Promise<boolean> {
  return (
    (await database.query("logs", "SELECT FROM unnest($1::text[]) AS name WHERE to_regclass(name) IS NULL", [names]))
      .length === 0
  );
}

/** Errors as for `prepareTables`. */
export async function readIdentity(database: Database): Promise<DatabaseIdentity> {
  const [row] = await database.query<{ schema_version: number; identity: string; place: string }>(
    "logs",
    `SELECT schema_version, identity,
       (SELECT oid FROM pg_database WHERE datname = current_database()) || ':' || tableoid AS place
     FROM tenure_leader`,
  );
  if (row === undefined) throw new StoreError("wrong-storage", `tenure_leader in ${database.description} is empty`);
  if (row.schema_version > FORMAT_VERSION) throw newerFormat(database.description, row.schema_version);
  return { identity: row.identity, storageId: `${row.identity}:${row.place}` };
}
