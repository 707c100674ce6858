/** A built checkout of Tenure, either a release or this one, with a data directory. */
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import type { runCli } from "../../client/cli/main.ts";
import { readApiAccess } from "../../runtime/api/api-access.ts";
import { eventually } from "../support/eventually.ts";
import { CREDENTIALS_ENV } from "../support/pipeline-world.ts";

export interface Output {
  /** Exit code, or HTTP status. */
  readonly code: number;
  readonly text: string;
}

/** These commands start a program that writes to the real standard output. */
const PROGRAMS = new Set(["restore", "journal", "graph"]);

export class Installation {
  readonly checkout: string;
  readonly home: string;
  readonly #env: NodeJS.ProcessEnv;

  constructor(checkout: string, home: string) {
    this.checkout = checkout;
    this.home = home;
    this.#env = {
      PATH: process.env["PATH"],
      ...CREDENTIALS_ENV,
      TENURE_HOME: home,
      TENURE_ACTOR: "operator",
      TENURE_SSH_CONFIG: "none",
      GLIBC_TUNABLES: process.env["GLIBC_TUNABLES"],
      GOGC: process.env["GOGC"],
      NODE_COMPILE_CACHE: process.env["NODE_COMPILE_CACHE"],
    };
    if (process.env["TEMPORAL_CLI"] !== undefined) this.#env["TEMPORAL_CLI"] = process.env["TEMPORAL_CLI"];
  }

  load<Module>(file: string): Promise<Module> {
    return import(/* @vite-ignore */ join(this.checkout, "dist", file));
  }

  /** Runs `tenure up`. The result stops it. */
  async up(env: NodeJS.ProcessEnv): Promise<() => Promise<void>> {
    const child = spawn(process.execPath, [join(this.checkout, "dist/worker/up.js")], {
      env: { ...this.#env, ...env },
      stdio: ["ignore", "ignore", "pipe", "ipc"],
    });
    const exited = once(child, "exit");
    let log = "";
    child.stderr?.on("data", (text) => (log += String(text)));
    await eventually("tenure up", () => log.includes("tenure: ready") || child.exitCode !== null || undefined);
    if (child.exitCode !== null) throw new Error(`tenure up failed:\n${log}`);
    return async () => {
      child.kill("SIGTERM");
      await exited;
    };
  }

  /** Standard output, or standard error if there is none. */
  async cli(args: readonly string[]): Promise<Output> {
    if (PROGRAMS.has(args[0] ?? "") && !args.includes("--help")) return this.#launch(args);
    const main = await this.load<{ runCli: typeof runCli }>("client/cli/main.js");
    let [out, err] = ["", ""];
    const code = await main.runCli(args, {
      out: (text) => void (out += text),
      err: (text) => void (err += text),
      environment: this.#env,
      outIsTerminal: false,
      errIsTerminal: false,
    });
    return { code, text: out || err };
  }

  async get(path: string): Promise<Output> {
    const { address, token } = (await readApiAccess(this.home))!;
    const response = await fetch(address + path, { headers: { authorization: `Bearer ${token}` } });
    return { code: response.status, text: await response.text() };
  }

  #launch(args: readonly string[]): Promise<Output> {
    return new Promise((resolve) => {
      execFile(process.execPath, [join(this.checkout, "bin/tenure"), ...args], { env: this.#env }, (error, out, err) =>
        resolve({ code: error === null ? 0 : Number(error.code ?? 1), text: out || err }),
      );
    });
  }
}
