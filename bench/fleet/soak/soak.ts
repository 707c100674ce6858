/** Runs the soak in a mount namespace of its own, so that the disk that it fills is nobody else's. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { text } from "node:stream/consumers";
import { fileURLToPath } from "node:url";
import type { BenchOptions, Figure } from "../../figure.ts";
import { withFolder } from "../../folder.ts";

const WORK = fileURLToPath(new URL("work.ts", import.meta.url));
const NAMESPACE = ["--user", "--map-root-user", "--mount"];
/** Each fifth of the shortest life needs a plan. */
const MIN_PLANS = 20;

export function soakFigures({ plans = 2000, devices = 3 }: BenchOptions): Promise<readonly Figure[]> {
  if (plans < MIN_PLANS) throw new RangeError(`the soak needs --plans ${MIN_PLANS} or more`);
  return withFolder(async (folder) => {
    const command = [process.execPath, ...process.execArgv, WORK, folder, String(plans), String(devices)];
    const child = spawn("unshare", [...NAMESPACE, ...command], { stdio: ["ignore", "pipe", "inherit"] });
    const [output] = await Promise.all([text(child.stdout), once(child, "close")]);
    if (child.exitCode !== 0) throw new Error("the soak failed; its error is printed above");
    return JSON.parse(output) as readonly Figure[];
  });
}
