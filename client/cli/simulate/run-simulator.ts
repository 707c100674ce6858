/** The simulator is a separate program. It ends with its standard input, so it never outlives this process. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { packageRoot } from "../../../runtime/package-root.ts";
import { CliError } from "../../cli-error.ts";

/** A line of the simulator's output. */
export interface ListeningDevice {
  readonly name: string;
  readonly host: string;
  readonly port: number;
  readonly ports: Readonly<Record<string, number>>;
  readonly fingerprint: string;
  readonly credentials?: string;
  readonly control?: string;
  /** The release of an IOS or EOS shell. */
  readonly shell?: string;
  /** The address in a shell's configuration at which its sessions end, as if behind NAT. */
  readonly managementAddress?: string;
  /** Of the player of a trace: the options of `tenure device add` that reach it. */
  readonly options?: string;
}

/** Calls `onReady` once all devices listen, and returns after SIGINT or SIGTERM. */
export async function runSimulator(
  files: readonly string[],
  flags: readonly string[],
  onReady: (devices: readonly ListeningDevice[]) => void,
): Promise<void> {
  const child = spawn(process.execPath, [join(packageRoot, "dist", "simulator", "main.js"), ...flags, "--", ...files]);
  const ended = Promise.all([text(child.stderr), once(child, "close")]);
  const stop = (): void => void child.stdin.destroy();
  process.on("SIGINT", stop).on("SIGTERM", stop);
  try {
    const devices: ListeningDevice[] = [];
    for await (const line of createInterface(child.stdout))
      if (devices.push(JSON.parse(line) as ListeningDevice) === files.length) onReady(devices);
    const [errors] = await ended;
    if (child.exitCode === 0 || child.signalCode === "SIGINT") return;
    const message = errors.trim() || `the simulator ended with ${String(child.signalCode ?? child.exitCode)}`;
    throw new CliError({ code: "simulator-failed", message });
  } finally {
    stop();
    process.off("SIGINT", stop).off("SIGTERM", stop);
  }
}
