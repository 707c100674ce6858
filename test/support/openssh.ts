/** OpenSSH's sshd and ssh-agent on loopback, with all their files in a home directory of the test. */
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { eventually } from "./eventually.ts";
import { freePort } from "./fixed-ports.ts";

const SSHD = "/usr/sbin/sshd";

export function missingOpenSsh(): string | undefined {
  return existsSync(SSHD) ? undefined : `${SSHD} is not installed (Debian package openssh-server)`;
}

export interface KeyFile {
  readonly path: string;
  readonly publicKey: string;
  readonly sha256: string;
}

export class OpenSshLab {
  readonly home = mkdtempSync(join(tmpdir(), "tenure-ssh-"));
  readonly agentSocket = join(this.home, "agent");
  readonly #environment = { PATH: process.env["PATH"], HOME: this.home, SSH_AUTH_SOCK: this.agentSocket };
  readonly #stops: (() => Promise<unknown>)[] = [];

  run(program: string, ...args: string[]): string {
    return execFileSync(program, args, { env: this.#environment, encoding: "utf8", stdio: "pipe" });
  }

  key(name: string, type = "ecdsa"): KeyFile {
    const path = join(this.home, name);
    this.run("ssh-keygen", "-t", type, "-b", type === "rsa" ? "2048" : "256", "-N", "", "-f", path);
    const [, sha256 = ""] = this.run("ssh-keygen", "-lf", path).split(" ");
    return { path, sha256, publicKey: readFileSync(`${path}.pub`, "utf8").trim() };
  }

  /** Writes a file below `.ssh` and returns its path. */
  write(name: string, text: string): string {
    mkdirSync(join(this.home, ".ssh"), { recursive: true });
    writeFileSync(join(this.home, ".ssh", name), text, { mode: 0o600 });
    return join(this.home, ".ssh", name);
  }

  /** Returns the port of a server whose `netconf` subsystem echoes its input. */
  async startSshd(hostKeys: readonly KeyFile[], user: KeyFile, settings: readonly string[] = []): Promise<number> {
    if (process.getuid?.() === 0) mkdirSync("/run/sshd", { recursive: true, mode: 0o755 });
    const port = await freePort();
    const lines = [
      ...settings,
      ...hostKeys.map(({ path }) => `HostKey ${path}`),
      `ListenAddress 127.0.0.1:${String(port)}`,
      `AuthorizedKeysFile ${user.path}.pub`,
      `SetEnv HOME=${this.home}`,
      "AuthenticationMethods publickey\nStrictModes no\nPermitUserRC no\nPidFile none\nSubsystem netconf /bin/cat",
    ];
    const config = this.write(`sshd-${String(port)}`, lines.join("\n"));
    // From OpenSSH 9.8 on, connections that end before a login lock their source out.
    const hasPenalties = this.run(SSHD, "-T", "-f", config).includes("persourcepenalties");
    await this.#start(
      "Server listening",
      SSHD,
      "-D",
      "-e",
      "-f",
      config,
      ...(hasPenalties ? ["-oPerSourcePenalties=no"] : []),
    );
    return port;
  }

  async startAgent(keys: readonly KeyFile[]): Promise<void> {
    await this.#start("Agent pid", "ssh-agent", "-D", "-a", this.agentSocket);
    this.run("ssh-add", ...keys.map(({ path }) => path));
  }

  /** What the servers have logged. */
  log = "";

  async stop(): Promise<void> {
    await Promise.all(this.#stops.map((stop) => stop()));
    rmSync(this.home, { recursive: true, force: true });
  }

  async #start(ready: string, program: string, ...args: string[]): Promise<void> {
    const child = spawn(program, args, { env: this.#environment });
    const exited = once(child, "exit");
    this.#stops.push(() => {
      child.kill();
      return exited;
    });
    let output = "";
    for (const stream of [child.stdout, child.stderr])
      stream.on("data", (chunk: Buffer) => {
        output += chunk.toString();
        this.log += chunk.toString();
      });
    await eventually(`the start of ${program}`, () => Promise.resolve(output.includes(ready) || undefined));
  }
}
