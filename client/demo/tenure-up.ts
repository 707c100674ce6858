import { createWriteStream } from "node:fs";
import { z } from "zod";
import { type TiedProcess, startTiedProcess } from "../../runtime/temporal/tied-process.ts";
import { BrokenStory } from "./fact.ts";
import { launcher, readOutput, runTenure } from "./run-tenure.ts";

export interface RunningTenure {
  /** Of Temporal's web UI. */
  readonly ui: string;
  /** A one-time sign-in link. */
  readonly console: string;
  readonly dataFolder: string;
  stop(): Promise<void>;
}

const statusSchema = z.object({
  health: z.object({
    dataFolder: z.string(),
    revision: z.number(),
    temporal: z.object({ address: z.string(), ui: z.string() }),
  }),
});
const READY_LIMIT_MS = 60_000;
const PAUSE_MS = 50;
/** `tenure up` ends its worker and then Temporal; being forced would leave them behind. */
const STOP_GRACE_MS = 40_000;

export interface StartTenureOptions {
  /** Takes what `tenure up` says, for whoever wants to know why something failed. */
  readonly logFile: string;
  readonly signal: AbortSignal;
  /** The data directory has been used before. */
  readonly reopens?: true;
  /** The `bin/tenure` of another build. */
  readonly program?: string;
}

/**
 * Starts `tenure up` on the data folder that this process's TENURE_HOME names, and returns when it answers. Needs: no
 * Tenure runs there, and TEMPORAL_ADDRESS is not set, so that it brings a Temporal server of its own.
 */
export async function startTenure(options: StartTenureOptions): Promise<RunningTenure> {
  const { logFile, signal, reopens, program = launcher } = options;
  const log = createWriteStream(logFile);
  // A full disk ends the log, not the run.
  log.on("error", () => undefined);
  const up = await startTiedProcess(process.execPath, [program, "up"], { onOutput: (text) => log.write(text) });
  void up.exited.then(() => log.end());
  try {
    const { health } = await firstStatus(up, signal);
    if (health.revision > 0 && !reopens) throw new BrokenStory(`the data directory ${health.dataFolder} is not new`);
    return {
      ui: health.temporal.ui,
      console: (await runTenure(["console"], signal)).stdout.trim(),
      dataFolder: health.dataFolder,
      stop: async () => {
        await up.stop({ graceMs: STOP_GRACE_MS });
      },
    };
  } catch (error) {
    await up.stop({ graceMs: STOP_GRACE_MS });
    throw error;
  }
}

async function firstStatus(up: TiedProcess, signal: AbortSignal): Promise<z.infer<typeof statusSchema>> {
  const deadline = performance.now() + READY_LIMIT_MS;
  const life = { ended: false };
  void up.exited.then(() => {
    life.ended = true;
  });
  for (;;) {
    signal.throwIfAborted();
    if (up.lastOutput().includes("tenure: ready"))
      return readOutput(["status"], (await runTenure(["status", "--json"], signal)).stdout, statusSchema);
    if (life.ended) throw new BrokenStory(`tenure up exited during start-up:\n${up.lastOutput()}`);
    if (performance.now() > deadline) throw new BrokenStory(`tenure up did not become ready:\n${up.lastOutput()}`);
    await new Promise((resolve) => setTimeout(resolve, PAUSE_MS));
  }
}
