/** The lab of the tutorial: `tenure simulate`, `tenure up` and a shell in a Git repository. It ends with the test. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, realpathSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { onTestFinished } from "vitest";
import { packageRoot } from "../../../runtime/package-root.ts";
import { testFolder } from "../graph-bodies.ts";
import type { Output } from "./output.ts";
import { plantInExampleNetwork, watchSecrets, withPlantedShells } from "./planted.ts";

export interface Lab {
  /** The home directory, which output shows as `~`. */
  readonly home: string;
  /** The working directory. */
  readonly folder: string;
  /** An `export` or `cd` also holds for later commands. */
  run(command: string): Promise<Output>;
  /** The variables that the next command gets. */
  environment(): Promise<Readonly<Record<string, string>>>;
  restartServer(): Promise<void>;
  /** Call it last: it adds a user. */
  expectNoLeak(): Promise<void>;
}

export interface Running {
  /** Up to the text that it was awaited for. */
  readonly output: string;
  /** All output so far. */
  log(): string;
  stop(): Promise<void>;
}

/** `control DEVICE METHOD PATH [BODY]` calls the control API of a simulated device. */
const CONTROL = `control() {
  url=$(awk -v name="$1" '$1 == name { print $NF }' "$HOME/devices.txt")
  curl --silent --show-error --fail-with-body --noproxy '*' -X "$2" \${4:+--data-binary "$4"} "$url$3"
}`;

export async function startLab(devices: string): Promise<Lab> {
  const home = realpathSync(testFolder());
  const folder = join(home, "net");
  mkdirSync(folder);
  writeFileSync(
    join(home, ".gitconfig"),
    "[user]\nname = operator1\nemail = operator1@example.net\n[init]\ndefaultBranch = main\n",
  );
  const env = {
    ...process.env,
    PATH: [join(packageRoot, "bin"), dirname(process.execPath), process.env["PATH"]].join(":"),
    HOME: home,
    TZ: "UTC",
    TENURE_HOME: join(home, ".local", "state", "tenure"),
    TENURE_ACTOR: "operator1",
    TEMPORAL_ADDRESS: undefined,
  };
  const settings = [CONTROL];
  const shell = (script: string) =>
    spawn("bash", ["-c", [...settings, script].join("\n")], { cwd: folder, env, stdio: ["ignore", "pipe", "pipe"] });
  const secrets = await watchSecrets(env.TENURE_HOME);
  const servers: Running[] = [];
  const startServer = async () => {
    secrets.addWebhook();
    servers.push(await keepRunning(shell("exec tenure up 2>&1"), "tenure: ready"));
  };

  const control = devices.includes("--shell") ? "" : "--control";
  const simulate = `exec tenure simulate ${control} ${withPlantedShells(devices, testFolder())} 2>&1`;
  const [{ output: listing }] = await Promise.all([keepRunning(shell(simulate), "Simulating"), startServer()]);
  writeFileSync(join(home, "devices.txt"), listing);
  await plantInExampleNetwork(listing);

  return {
    home,
    folder,
    async run(command) {
      const child = shell(command);
      const [out, err] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
      if (/^(?:export|unset|cd) /u.test(command)) settings.push(command);
      return { code: child.exitCode, out: out.replaceAll(home, "~"), err: err.replaceAll(home, "~") };
    },
    async environment() {
      const variables = await text(shell("env -0").stdout);
      return Object.fromEntries(variables.split("\0").map((each) => each.split(/=(.*)/su, 2)));
    },
    async restartServer() {
      await servers.at(-1).stop();
      await startServer();
    },
    expectNoLeak: () => secrets.expectNoLeak(folder, () => servers.map((each) => each.log()).join("")),
  };
}

/** Resolves when the program has printed `ready`. */
export function keepRunning(child, ready: string): Promise<Running> {
  const exited = once(child, "exit");
  const stop = async () => {
    child.kill("SIGINT");
    await exited;
  };
  onTestFinished(stop);
  let output = "";
  return new Promise((resolve, reject) => {
    child.stdout.setEncoding("utf8").on("data", (chunk) => {
      output += chunk;
      if (output.includes(ready)) resolve({ output, log: () => output, stop });
    });
    child.once("close", () => reject(new Error(`The program ended before "${ready}":\n${output}`)));
  });
}
