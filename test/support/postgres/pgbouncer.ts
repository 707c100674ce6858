/** A real PgBouncer in transaction mode on loopback. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { chmod, mkdtemp, rm, writeFile } from "node:fs/promises";
import { delimiter, join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { idOfNobody } from "./server.ts";
import { freePort } from "../fixed-ports.ts";

const program = ["/usr/sbin", ...(process.env["PATH"] ?? "").split(delimiter)]
  .map((folder) => join(folder, "pgbouncer"))
  .find((path) => existsSync(path));

export const lacksPgBouncer = program === undefined && (process.env["CI"] ?? "") === "";

/** Returns the database's URL through a pool of one connection, which runs until the end of the test. */
export async function startPgBouncer(url: string): Promise<string> {
  if (program === undefined) throw new Error("PgBouncer is not installed; run scripts/install-peers debian");
  const target = new URL(url);
  const port = String(await freePort());
  const folder = await mkdtemp("/tmp/tenure-pgbouncer-");
  await chmod(folder, 0o755);
  await writeFile(join(folder, "users.txt"), `"${target.username}" ""\n`);
  await writeFile(
    join(folder, "pgbouncer.ini"),
    `[databases]
* = host=${target.hostname} port=${target.port}
[pgbouncer]
listen_addr = 127.0.0.1
listen_port = ${port}
unix_socket_dir =
auth_type = trust
auth_file = users.txt
admin_users = ${target.username}
pool_mode = transaction
default_pool_size = 1
`,
  );
  const user = process.getuid?.() === 0 ? { uid: idOfNobody("-u"), gid: idOfNobody("-g") } : {};
  const child = spawn(program, ["pgbouncer.ini"], { ...user, cwd: folder, stdio: ["ignore", "ignore", "pipe"] });
  const exited = once(child, "exit");
  onTestFinished(async () => {
    child.kill("SIGKILL");
    await exited;
    await rm(folder, { recursive: true });
  });
  let log = "";
  child.stderr.on("data", (text: Buffer) => (log += text.toString()));
  await expect.poll(() => log).toContain("process up");
  return Object.assign(target, { port }).href;
}
