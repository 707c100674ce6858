/** A real PostgreSQL server on loopback, with its files in a temporary directory. */
import { type ChildProcess, execFile, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, readdirSync } from "node:fs";
import { chown, mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { delimiter, join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { promisify } from "node:util";
import pg from "pg";
import { freePort } from "../fixed-ports.ts";

const DEBIAN = "/usr/lib/postgresql";
export const programs = [
  ...(existsSync(DEBIAN) ? readdirSync(DEBIAN).map((version) => join(DEBIAN, version, "bin")) : []),
  ...(process.env["PATH"] ?? "").split(delimiter),
].find((folder) => existsSync(join(folder, "initdb")));

/** For `describe.skipIf`. In CI a missing PostgreSQL fails the tests instead. */
export const lacksPostgres = programs === undefined && (process.env["CI"] ?? "") === "";

export interface TestPostgres {
  readonly port: number;
  /** Returns the URL of a new, empty database. */
  createDatabase(): Promise<string>;
  /** `immediate` is a crash: the next start recovers from the write-ahead log. */
  stop(mode?: "fast" | "immediate"): Promise<void>;
  /** Starts it again, on the same port. */
  start(): Promise<void>;
  /** Stops it and deletes its files. */
  close(): Promise<void>;
}

export async function startPostgres(): Promise<TestPostgres> {
  if (programs === undefined) throw new Error("PostgreSQL is not installed; run scripts/install-peers debian");
  // PostgreSQL refuses to run as root.
  const user = process.getuid?.() === 0 ? { uid: idOfNobody("-u"), gid: idOfNobody("-g") } : undefined;
  // Root's TMPDIR may be closed to other users.
  const folder = await mkdtemp(join(user === undefined ? tmpdir() : "/tmp", "tenure-postgres-"));
  if (user !== undefined) await chown(folder, user.uid, user.gid);
  const options = { ...user, cwd: folder, env: { LC_ALL: "C" } };
  await promisify(execFile)(
    join(programs, "initdb"),
    ["-D", folder, "-U", "tenure", "-A", "trust", "-E", "UTF8", "--no-sync"],
    options,
  );
  const port = await freePort();
  const urlOf = (database: string): string => `postgres://tenure@127.0.0.1:${String(port)}/${database}`;
  // Tests crash processes, not the machine, so the page cache is durable enough.
  const settings = [
    "listen_addresses=127.0.0.1",
    `port=${String(port)}`,
    "unix_socket_directories=",
    "fsync=off",
    "shared_buffers=32MB",
    "max_connections=200",
  ];
  const program = join(programs, "postgres");
  let server: ChildProcess | undefined;
  let databases = 0;
  const quit = (): void => void server?.kill("SIGQUIT");
  process.once("exit", quit);

  async function start(): Promise<void> {
    const child = spawn(program, ["-D", folder, ...settings.flatMap((each) => ["-c", each])], {
      ...options,
      stdio: ["ignore", "ignore", "pipe"],
    });
    server = child;
    let log = "";
    child.stderr.on("data", (text: Buffer) => (log = (log + text.toString()).slice(-4000)));
    for (let attempt = 0; attempt < 1200 && child.exitCode === null; attempt++) {
      if (log.includes("ready to accept connections")) return;
      await pause(50);
    }
    throw new Error(`PostgreSQL did not start:\n${log}`);
  }

  async function stop(mode: "fast" | "immediate" = "fast"): Promise<void> {
    if (server?.exitCode !== null || server.signalCode !== null) return;
    server.kill(mode === "fast" ? "SIGINT" : "SIGQUIT");
    await once(server, "exit");
  }

  await start();
  return {
    port,
    async createDatabase() {
      const name = `tenure_${String(++databases)}`;
      await sql(urlOf("postgres"), `CREATE DATABASE ${name}`);
      return urlOf(name);
    },
    stop,
    start,
    async close() {
      await stop("immediate");
      process.off("exit", quit);
      await rm(folder, { recursive: true, force: true });
    },
  };
}

/** Runs one statement on a connection of its own. */
export async function sql<Row extends pg.QueryResultRow>(
  url: string,
  text: string,
  values: unknown[] = [],
): Promise<Row[]> {
  const client = new pg.Client({ connectionString: url });
  await client.connect();
  try {
    return (await client.query<Row>(text, values)).rows;
  } finally {
    await client.end();
  }
}

/** The same for helpers that cannot wait. Returns the lines of the result. */
export function sqlNow(url: string, text: string): readonly string[] {
  const output = execFileSync(join(programs ?? "", "psql"), ["-XAtq", "-v", "ON_ERROR_STOP=1", "-c", text, url], {
    encoding: "utf8",
  });
  return output.split("\n").filter((line) => line !== "");
}

export function idOfNobody(option: "-u" | "-g"): number {
  return Number(execFileSync("id", [option, "nobody"], { encoding: "utf8" }));
}
