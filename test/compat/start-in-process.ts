/** The server of `tenure up` in the test's process. Most of the cost of a new process is loading and compiling code. */
import { vi } from "vitest";
import { SEARCH_ATTRIBUTES } from "../../contract/temporal/task-queue.ts";
import { startDevServer } from "../../runtime/temporal/dev-server.ts";
import { resolveTemporalProgram } from "../../runtime/temporal/resolve-temporal.ts";
import { devServerFile } from "../../runtime/temporal/settings.ts";
import { createRegistry } from "../../worker/providers.ts";
import { runWorker } from "../../worker/run-worker.ts";
import { startInProcess as serveOnEngine, startEngine } from "../support/engine/in-process.ts";
import { CREDENTIALS_ENV } from "../support/pipeline-world.ts";
import type { StartServer } from "./upgrade.ts";

async function setEnvironment(env: NodeJS.ProcessEnv): Promise<void> {
  for (const [name, value] of Object.entries({ ...CREDENTIALS_ENV, ...env })) vi.stubEnv(name, value);
  vi.stubEnv("TENURE_LOG", "error");
  await import(/* @vite-ignore */ new URL("redirect-ports.mjs", import.meta.url).href);
}

/** For a restored backup, which has no data of Temporal. */
export const startOnEngine: StartServer = async ({ home }, env) => {
  await setEnvironment(env);
  const engine = startEngine();
  const worker = await serveOnEngine(home, engine);
  return async () => {
    await worker.shutDown();
    vi.unstubAllEnvs();
    await engine.stop();
  };
};

/** On real Temporal. */
export const startInProcess: StartServer = async ({ home }, env) => {
  await setEnvironment(env);
  const temporal = await startDevServer({
    program: resolveTemporalProgram().path,
    storage: { kind: "file", path: devServerFile(home) },
    searchAttributes: SEARCH_ATTRIBUTES,
  });
  const cleanUp = async (): Promise<void> => {
    await temporal.stop();
    vi.unstubAllEnvs();
  };
  try {
    const worker = await runWorker({
      role: "all",
      dataFolder: home,
      temporal: { address: temporal.address, ui: temporal.uiUrl },
      // With its own registry, a worker starts no device threads, which would load the providers again.
      registry: createRegistry(),
    });
    return () => {
      worker.shutdown();
      return worker.ended.finally(cleanUp);
    };
  } catch (error) {
    await cleanUp();
    throw error;
  }
};
