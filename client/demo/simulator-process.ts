/** The process of one simulated device. */
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { z } from "zod";
import { packageRoot } from "../../runtime/package-root.ts";
import { startTiedProcess } from "../../runtime/temporal/tied-process.ts";
import { BrokenStory } from "./fact.ts";
import { DEMO_USER } from "./initial-config.ts";

export interface SimulatorProcess<Ready> {
  /** What the device printed when it began to listen. */
  readonly ready: Ready;
  readonly stop: () => Promise<void>;
}

const READY_LIMIT_MS = 20_000;

/** Starts the device with the demo's login, and returns when it listens. Its settings go to a file in `folder`. */
export async function startSimulatorProcess<Ready>(
  settings: { readonly name: string },
  folder: string,
  readySchema: z.ZodType<Ready>,
): Promise<SimulatorProcess<Ready>> {
  const configFile = join(folder, `${settings.name}.json`);
  await writeFile(configFile, JSON.stringify({ ...settings, users: [DEMO_USER] }), { mode: 0o600 });

  let output = "";
  const listening = Promise.withResolvers<string>();
  const main = join(packageRoot, "dist", "simulator", "main.js");
  const child = await startTiedProcess(process.execPath, [main, configFile], {
    onOutput: (text) => {
      output += text;
      // Its one line of JSON; what it complains about on standard error is no JSON.
      const line = /^\{.*\}$/m.exec(output);
      if (line !== null && output.includes("\n", line.index)) listening.resolve(line[0]);
    },
  });
  const failed = Promise.race([child.exited, timeOut(READY_LIMIT_MS)]).then(() => {
    throw new BrokenStory(`the simulated device ${settings.name} did not start: ${child.lastOutput()}`);
  });
  const stop = async (): Promise<void> => {
    await child.stop();
  };
  try {
    return { ready: readySchema.parse(JSON.parse(await Promise.race([listening.promise, failed]))), stop };
  } catch (error) {
    await stop();
    throw error;
  }
}

function timeOut(limitMs: number): Promise<void> {
  return new Promise((resolve) => {
    setTimeout(resolve, limitMs).unref();
  });
}
