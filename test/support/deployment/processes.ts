import { delimiter, join } from "node:path";
import { packageRoot } from "../../../runtime/package-root.ts";
import { type TiedProcess, startTiedProcess } from "../../../runtime/temporal/tied-process.ts";

type Variables = Readonly<Record<string, string>>;

/** Starts a command as a container would: with `tenure` on PATH and only the given variables. */
export function startIsolated(command: readonly string[], variables: Variables): Promise<TiedProcess> {
  const PATH = [join(packageRoot, "bin"), process.env["PATH"]].join(delimiter);
  const { NODE_COMPILE_CACHE = "" } = process.env;
  const assignments = Object.entries({ PATH, NODE_COMPILE_CACHE, ...variables }).map((entry) => entry.join("="));
  return startTiedProcess("env", ["-i", ...assignments, ...command]);
}

export async function runIsolated(
  command: readonly string[],
  variables: Variables,
): Promise<{ code?: number; output: string }> {
  const child = await startIsolated(command, variables);
  return { ...(await child.exited), output: child.lastOutput() };
}
