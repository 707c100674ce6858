// The lab of the tutorial after the adoption: twelve simulated devices, a server and a Git repository.
import { execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { delimiter, dirname, join } from "node:path";
import { promisify } from "node:util";
import { root } from "../../lib/setup.mjs";

const GIT_USER = "[user]\nname = operator1\nemail = operator1@example.net\n";

/** Stops the lab and deletes its files when `work` has ended. */
export async function withLab(work) {
  const home = mkdtempSync(join(tmpdir(), "tenure-pictures-"));
  const lab = new Lab(home);
  try {
    await lab.start();
    await adopt(lab);
    await work(lab);
  } finally {
    await lab.stop();
    rmSync(home, { recursive: true, force: true });
  }
}

async function adopt(lab) {
  await lab.run("tenure init");
  await lab.run("tenure inventory load lab.csv");
  await lab.run("tenure import --all");
  await lab.run("tenure discover '*' --out network/services");
  await lab.run("git add . && git commit -m 'Adopt the network'");
  await lab.approve(await lab.plan("tenure service put network/ --origin net/network --adopt"));
}

class Lab {
  #programs = [];
  #deviceTable = "";

  constructor(home) {
    const cwd = join(home, "net");
    mkdirSync(cwd);
    writeFileSync(join(home, "gitconfig"), GIT_USER);
    const env = {
      PATH: [join(root, "bin"), dirname(process.execPath), process.env.PATH].join(delimiter),
      HOME: process.env.HOME,
      TERM: "xterm",
      TZ: "UTC",
      GIT_CONFIG_GLOBAL: join(home, "gitconfig"),
      TENURE_HOME: join(home, "data"),
      TENURE_ACTOR: "operator1",
    };
    /** Options for starting a process in the lab. */
    this.shell = { cwd, env };
  }

  async start() {
    this.#deviceTable = await this.#keepRunning("tenure simulate --control", "Simulating");
    await this.#keepRunning("tenure up", "tenure: ready");
  }

  async stop() {
    for (const { child } of this.#programs) child.kill("SIGINT");
    await Promise.all(this.#programs.map(({ closed }) => closed));
  }

  /** Returns the standard output. Throws if the command fails. */
  async run(command) {
    console.error(`$ ${command}`);
    const { stdout } = await promisify(execFile)("sh", ["-c", command], this.shell);
    return stdout;
  }

  /** Runs a command that makes a plan. Returns the plan's id as `plan`, and its `digest`. */
  async plan(command) {
    return JSON.parse(await this.run(`${command} --json`));
  }

  async approve({ plan, digest }) {
    await this.run(`tenure approve ${plan} --digest ${digest}`);
  }

  edit(name, before, after) {
    const file = join(this.shell.cwd, name);
    writeFileSync(file, readFileSync(file, "utf8").replace(before, after));
  }

  async setFaults(device, faults) {
    const row = this.#deviceTable.split("\n").find((line) => line.startsWith(`${device} `));
    const controlUrl = row.split(" ").at(-1);
    const response = await fetch(`${controlUrl}/faults`, { method: "PUT", body: JSON.stringify(faults) });
    if (!response.ok) throw new Error(`${device} refused the faults: ${await response.text()}`);
  }

  /** Returns the output up to the text `ready`. */
  #keepRunning(command, ready) {
    const child = spawn("sh", ["-c", `exec ${command} 2>&1`], { ...this.shell, stdio: ["ignore", "pipe", "inherit"] });
    const closed = once(child, "close");
    this.#programs.push({ child, closed });
    let output = "";
    return new Promise((resolve, reject) => {
      child.stdout.setEncoding("utf8").on("data", (chunk) => {
        output += chunk;
        if (output.includes(ready)) resolve(output);
      });
      closed.then(() => reject(new Error(`${command} ended:\n${output}`)), reject);
    });
  }
}
