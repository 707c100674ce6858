/** Files as rows of `tenure_chunks`. A write is durable when it returns, and folders exist only as prefixes. */
import type { QueryResultRow } from "pg";
import type { DatabasePath, FileOperations, ListedEntry, OpenFile } from "../../disk/files.ts";
import { StoreError, isStoreError } from "../../store-error.ts";
import type { Database, Lane } from "./database.ts";
import type { Leadership, Write } from "./leadership.ts";
import { logOf } from "./write-counts.ts";

/** Takes names relative to the data directory, with "/" between their parts. */
export interface StoredFiles extends FileOperations {
  inDatabase(name: string): DatabasePath;
}

/** A row is read as one hexadecimal string, so its size is bounded. */
const CHUNK_BYTES = String(4 * 1024 * 1024);
const PAGE_FILES = 5000;

const LEADS = "EXISTS (SELECT FROM leader)";
const END = "position + octet_length(bytes)";
const MODIFIED = "(extract(epoch FROM modified) * 1000)::float8";

/** "0" follows "/" in ASCII. */
function below(folder: string): string {
  return `(path > ${folder} || '/' AND path < ${folder} || '0')`;
}

function lastChunk(path: string): string {
  return `SELECT (${END})::float8 AS bytes, ${MODIFIED} AS modified FROM tenure_chunks
    WHERE path = ${path} ORDER BY position DESC LIMIT 1`;
}

const CREATE: Write = {
  steps: `made AS (INSERT INTO tenure_chunks SELECT $3, 0, '' WHERE ${LEADS} ON CONFLICT DO NOTHING)`,
};

const APPEND: Write = {
  steps: `added AS (
    INSERT INTO tenure_chunks SELECT $3::text, $4::bigint, $5::bytea
    WHERE ${LEADS} AND $4::bigint = (SELECT bytes FROM (${lastChunk("$3")}) AS last)
    ON CONFLICT (path, position) DO UPDATE SET bytes = excluded.bytes, modified = now() RETURNING 1)`,
  result: "EXISTS (SELECT FROM added) AS done",
};

const TRUNCATE: Write = {
  steps: `dropped AS (DELETE FROM tenure_chunks WHERE ${LEADS} AND path = $3 AND position >= greatest($4::bigint, 1)),
    cut AS (UPDATE tenure_chunks SET bytes = substr(bytes, 1, ($4::bigint - position)::integer)
      WHERE ${LEADS} AND path = $3 AND position < greatest($4::bigint, 1) AND ${END} > $4::bigint)`,
  result: `$4::bigint <= coalesce((SELECT bytes FROM (${lastChunk("$3")}) AS last), 0) AS done`,
};

/** Equal content is written again only to keep its age right to the day. */
const REPLACE: Write = {
  steps: `starts AS (SELECT generate_series(0, greatest(octet_length($4::bytea) - 1, 0), ${CHUNK_BYTES}) AS start),
    dropped AS (DELETE FROM tenure_chunks WHERE ${LEADS} AND path = $3 AND position NOT IN (SELECT start FROM starts)),
    put AS (
      INSERT INTO tenure_chunks AS old SELECT $3, start, substr($4::bytea, start + 1, ${CHUNK_BYTES}) FROM starts WHERE ${LEADS}
      ON CONFLICT (path, position) DO UPDATE SET bytes = excluded.bytes, modified = now()
      WHERE old.bytes <> excluded.bytes OR old.modified < now() - interval '1 day')`,
};

const TOUCH: Write = {
  steps: `touched AS (UPDATE tenure_chunks SET modified = now() WHERE ${LEADS} AND path = $3 RETURNING 1)`,
  result: "EXISTS (SELECT FROM touched) AS done",
};

const REMOVE: Write = {
  steps: `dropped AS (DELETE FROM tenure_chunks WHERE ${LEADS} AND (path = $3 OR ${below("$3")}))`,
};

/** Fails on the primary key if the target exists. */
const RENAME: Write = {
  steps: `moved AS (UPDATE tenure_chunks SET path = $4 || substr(path, length($3::text) + 1)
    WHERE ${LEADS} AND (path = $3 OR ${below("$3")}) RETURNING 1)`,
  result: "EXISTS (SELECT FROM moved) AS done",
};

/** Without a leadership, the files are read-only. */
export function storedFiles(database: Database, leadership?: Leadership): StoredFiles {
  async function write(statement: Write, name: string, ...values: readonly unknown[]): Promise<boolean> {
    if (leadership === undefined) throw new StoreError("not-leader", `a standby server cannot write ${name}`);
    const log = logOf(name);
    const lane = laneOf(name, log === undefined ? "bulk" : "logs");
    return (await leadership.write<{ done?: boolean }>(lane, { ...statement, log }, [name, ...values])).done !== false;
  }

  function select<Row extends QueryResultRow>(
    text: string,
    name: string,
    ...values: readonly unknown[]
  ): Promise<readonly Row[]> {
    return database.query<Row>(laneOf(name, "bulk"), text, [name, ...values]).catch((error: unknown) => {
      // The graph may have missed a record, and a prune a reference. The next leader starts from what is stored.
      throw leadership !== undefined && isStoreError(error) ? leadership.end(error) : error;
    });
  }

  async function stat(name: string): Promise<Omit<ListedEntry, "name"> | undefined> {
    return (await select<Omit<ListedEntry, "name">>(lastChunk("$1"), name))[0];
  }

  async function readFrom(name: string, offset: number): Promise<Uint8Array> {
    const chunks = await select<{ bytes: Buffer }>(
      `SELECT substr(bytes, greatest($2::bigint - position, 0)::integer + 1) AS bytes FROM tenure_chunks
       WHERE path = $1 AND position >= (SELECT max(position) FROM tenure_chunks WHERE path = $1 AND position <= $2::bigint)
       ORDER BY position`,
      name,
      offset,
    );
    if (chunks.length === 0) throw missing(name);
    return Buffer.concat(chunks.map(({ bytes }) => bytes));
  }

  async function* entries(folder: string): AsyncGenerator<ListedEntry> {
    for (let after: string | undefined = ""; after !== undefined;) {
      const page: readonly ListedEntry[] = await select<ListedEntry>(
        `SELECT substr(path, length($1::text) + 2) AS name, last.* FROM tenure_chunks AS file, LATERAL (${lastChunk("file.path")}) AS last
         WHERE path > $1 || '/' || $2 AND path < $1 || '0' AND position = 0 ORDER BY path LIMIT ${String(PAGE_FILES)}`,
        folder,
        after,
      );
      yield* page;
      after = page[PAGE_FILES - 1]?.name;
    }
  }

  /** The database has gone back in time, as after a failover to an asynchronous replica. */
  function diverged(name: string): StoreError {
    const reason = new StoreError(
      "stopped",
      `${name} in ${database.description} does not end where this server left it`,
    );
    return leadership?.end(reason) ?? reason;
  }

  function openFile(name: string): OpenFile {
    return {
      async write(bytes, position) {
        if (!(await write(APPEND, name, position, bufferOf(bytes)))) throw diverged(name);
        return bytes.byteLength;
      },
      async truncate(length) {
        if (!(await write(TRUNCATE, name, length))) throw diverged(name);
      },
      sync: nothing,
      close: nothing,
    };
  }

  return {
    async openForWriting(name) {
      await write(CREATE, name);
      return openFile(name);
    },
    read: (name) => readFrom(name, 0),
    size: async (name) => (await stat(name))?.bytes,
    modified: async (name) => (await stat(name))?.modified,
    async touch(name) {
      if (!(await write(TOUCH, name))) throw missing(name);
    },
    async list(folder) {
      const rows = await select<{ name: string }>(
        `SELECT DISTINCT split_part(substr(path, length($1::text) + 2), '/', 1) AS name FROM tenure_chunks
         WHERE ${below("$1")} AND position = 0`,
        folder,
      );
      return rows.map(({ name }) => name).sort();
    },
    makeFolder: nothing,
    syncFolder: nothing,
    async rename(from, to) {
      if (!(await write(RENAME, from, to))) throw missing(from);
    },
    async remove(name) {
      await write(REMOVE, name);
    },
    inDatabase: (name) => ({
      async replace(bytes) {
        await write(REPLACE, name, bufferOf(bytes));
      },
      readFrom: (offset) => readFrom(name, offset),
      entries: () => entries(name),
    }),
  };
}

function laneOf(name: string, otherwise: Lane): Lane {
  return /^locks\b/u.test(name) ? "locks" : otherwise;
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
}

function missing(name: string): Error {
  return Object.assign(new Error(`${name} is not in the database`), { code: "ENOENT" });
}

function nothing(): Promise<void> {
  return Promise.resolve();
}
