/** An asynchronous streaming replica of a test server. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { rename, rm, stat } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { onTestFinished } from "vitest";
import { eventually } from "../eventually.ts";
import { type TestPostgres, programs, sql } from "./server.ts";
import { freePort } from "../fixed-ports.ts";

export async function startReplica(primary: TestPostgres) {
  const urlAt = (port: number) => `postgres://tenure@127.0.0.1:${port}/postgres`;
  const source = urlAt(primary.port);
  const [{ data_directory: home }] = await sql(source, "SHOW data_directory");
  const { uid, gid } = await stat(home);
  const [folder, port, options] = [`${home}-replica`, await freePort(), { uid, gid, cwd: "/", env: { LC_ALL: "C" } }];
  const copy = ["-d", source, "-D", folder, "--write-recovery-conf", "--checkpoint=fast", "--no-sync"];
  await promisify(execFile)(join(programs, "pg_basebackup"), copy, options);
  const settings = ["-F", "-h", "127.0.0.1", "-p", String(port), "-k", "", "-N", "200"];
  const server = spawn(join(programs, "postgres"), ["-D", folder, ...settings], { ...options, stdio: "ignore" });
  const exited = once(server, "exit");
  onTestFinished(async () => {
    server.kill("SIGQUIT");
    await exited;
    await rm(folder, { recursive: true, force: true });
  });
  const until = (condition: string) =>
    eventually(condition, async () => (await sql(urlAt(port), `SELECT 1 WHERE ${condition}`))[0]);
  return {
    /** It has everything up to now, and gets nothing later. */
    async lag() {
      const [{ position }] = await sql(source, "SELECT pg_current_wal_lsn() AS position");
      await until(`pg_last_wal_receive_lsn() >= '${position}'`);
      await sql(urlAt(port), "ALTER SYSTEM SET primary_conninfo = ''");
      await sql(urlAt(port), "SELECT pg_reload_conf()");
      await until("NOT EXISTS (SELECT FROM pg_stat_wal_receiver)");
    },
    /** The primary crashes, and the replica is promoted at its address. */
    async promote() {
      await primary.stop("immediate");
      await sql(urlAt(port), "SELECT pg_promote()");
      server.kill("SIGINT");
      await exited;
      await rm(home, { recursive: true });
      await rename(folder, home);
      await primary.start();
    },
  };
}
