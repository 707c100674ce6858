/** Real Gitea on loopback, with SQLite in a temporary directory. It contacts no other host. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync } from "node:fs";
import { chown, copyFile, link, mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { promisify } from "node:util";
import { eventually } from "../eventually.ts";
import { peerPath } from "../peer-folder.ts";
import { idOfNobody } from "../postgres/server.ts";
import { LOGINS } from "./forge-lab.ts";
import { freePort } from "../fixed-ports.ts";

const INSTALLED = peerPath("gitea", "env", "bin", "gitea");
const PASSWORD = "only-for-tests-1";
const ADMIN = "site-admin";

/** For `describePeer`. */
export const missingGitea = existsSync(INSTALLED) ? undefined : "Gitea is missing; run scripts/install-peers gitea";

export interface Gitea {
  readonly url: string;
  /** Deleted by `close`. */
  readonly folder: string;
  /** Creates LOGIN@example.net with a token. The accounts of `LOGINS` exist already. */
  addUser(login: string): Promise<void>;
  tokenOf(login: string): string;
  /** `path` is below /api/v1. Rejects unless the status is 2xx. */
  call<T = unknown>(by: string, method: string, path: string, body?: object): Promise<T>;
  close(): Promise<void>;
}

/** `pageSize` is the most rows in a page of the API. */
export async function startGitea({ pageSize = 50 } = {}): Promise<Gitea> {
  // Gitea refuses to run as root, and root's directories may be closed to other users.
  const user = process.getuid?.() === 0 ? { uid: idOfNobody("-u"), gid: idOfNobody("-g") } : undefined;
  const folder = await mkdtemp(join(user === undefined ? tmpdir() : "/tmp", "tenure-gitea-"));
  const [program, config] = [join(folder, "gitea"), join(folder, "app.ini")];
  const port = await freePort();
  const url = `http://127.0.0.1:${String(port)}`;
  await link(INSTALLED, program).catch(() => copyFile(INSTALLED, program));
  await writeFile(config, configuration(folder, port, pageSize));
  if (user !== undefined) for (const path of [folder, config]) await chown(path, user.uid, user.gid);
  const env = { PATH: process.env["PATH"], HOME: folder, GITEA_WORK_DIR: folder, GOGC: "400" };
  const options = { ...user, cwd: folder, env };
  const server = spawn(program, ["web", "--config", config], { ...options, stdio: ["ignore", "pipe", "pipe"] });
  const exited = once(server, "exit");
  let log = "";
  for (const stream of [server.stdout, server.stderr])
    stream.on("data", (text: Buffer) => (log = (log + text.toString()).slice(-4000)));
  const kill = (): void => void server.kill("SIGKILL");
  process.once("exit", kill);
  const tokens = new Map<string, string>();

  async function send<T>(authorization: string, method: string, path: string, body?: object): Promise<T> {
    const headers = { authorization, "content-type": "application/json" };
    const response = await fetch(`${url}/api/v1${path}`, { method, headers, body: body ? JSON.stringify(body) : null });
    const text = await response.text();
    if (!response.ok) throw new Error(`Gitea: ${method} ${path}: HTTP ${String(response.status)} ${text}`);
    return (text === "" ? undefined : JSON.parse(text)) as T;
  }

  const gitea: Gitea = {
    url,
    folder,
    async addUser(login) {
      const account = { username: login, email: `${login}@example.net`, password: PASSWORD };
      await send(basic(ADMIN), "POST", "/admin/users", { ...account, must_change_password: false });
      const scopes = ["write:repository", "write:issue", login === "tenure" ? "read:user" : "write:user"];
      const token = await send<{ sha1: string }>(basic(login), "POST", `/users/${login}/tokens`, { name: "t", scopes });
      tokens.set(login, token.sha1);
    },
    tokenOf: (login) => tokens.get(login) ?? "",
    call: (by, ...request) => send(`token ${gitea.tokenOf(by)}`, ...request),
    async close() {
      kill();
      await exited;
      process.off("exit", kill);
      await rm(folder, { recursive: true, force: true, maxRetries: 5 });
    },
  };

  try {
    await eventually("Gitea to listen", async () => {
      const response = await fetch(`${url}/api/healthz`).catch(() => undefined);
      await response?.arrayBuffer();
      return response?.ok === true || server.exitCode !== null ? true : undefined;
    });
    if (server.exitCode !== null) throw new Error(`Gitea did not start:\n${log}`);
    const admin = ["--admin", "--username", ADMIN, "--password", PASSWORD, "--email", `${ADMIN}@example.net`];
    await promisify(execFile)(program, ["admin", "user", "create", "--config", config, ...admin], options);
    for (const login of LOGINS) await gitea.addUser(login);
    return gitea;
  } catch (error) {
    await gitea.close();
    throw error;
  }
}

function configuration(folder: string, port: number, pageSize: number): string {
  return `RUN_MODE = prod
[server]
HTTP_ADDR = 127.0.0.1
HTTP_PORT = ${String(port)}
ROOT_URL = http://127.0.0.1:${String(port)}/
OFFLINE_MODE = true
DISABLE_SSH = true
[database]
DB_TYPE = sqlite3
PATH = ${folder}/gitea.db
SQLITE_JOURNAL_MODE = WAL
SQLITE_TIMEOUT = 20000
[security]
INSTALL_LOCK = true
PASSWORD_HASH_ALGO = pbkdf2$1000$50
[api]
MAX_RESPONSE_ITEMS = ${String(pageSize)}
[cron]
ENABLED = false
[cron.update_checker]
ENABLED = false
[picture]
DISABLE_GRAVATAR = true
ENABLE_FEDERATED_AVATAR = false
[actions]
ENABLED = false
[oauth2]
ENABLED = false
[indexer]
ISSUE_INDEXER_TYPE = db
[queue]
TYPE = channel
; A channel queue marks an item as queued only after sending it. If a worker takes it first, the mark stays,
; and that pull request is never checked for conflicts again. Gitea's default queue has no such race.
[queue.pr_patch_checker]
TYPE = level
[log]
LEVEL = Warn
`;
}

function basic(login: string): string {
  return `Basic ${Buffer.from(`${login}:${PASSWORD}`).toString("base64")}`;
}
