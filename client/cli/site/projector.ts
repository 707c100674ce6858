import { mkdtemp, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { isClone, packageRoot } from "../../../runtime/package-root.ts";
import { cacheFolder } from "../../../runtime/paths.ts";
import { CliError } from "../../cli-error.ts";
import type { Session } from "../session.ts";
import { runTool } from "./tool.ts";

/** Runs the contract's reference projector, which prints a host's view of a goal. Installs its Python packages on first use. */
export async function projectGoal(session: Session, checkout: string, goal: string): Promise<string> {
  const python = await preparePython(session);
  const scratch = await mkdtemp(join(tmpdir(), "tenure-goal-"));
  try {
    const file = join(scratch, "goal.json");
    await writeFile(file, goal);
    // -B: write no bytecode into the checkout.
    const { code, out, err } = await runTool(python, ["-B", join(checkout, "bin", "projector.py"), file], {
      env: session.terminal.environment,
    });
    if (code === 0) return out;
    throw new CliError({
      code: code === 1 && err.includes("REFUSED") ? "refused" : "program-missing",
      message: `the contract's projector ended with ${String(code)}: ${err.trim()}`,
    });
  } finally {
    await rm(scratch, { recursive: true, force: true });
  }
}

async function preparePython({ progress, terminal }: Session): Promise<string> {
  const setUp = join(packageRoot, "scripts", "set-up.mjs");
  // An installed package may be read-only, and is replaced by an upgrade.
  const folder = isClone() ? packageRoot : join(cacheFolder(terminal.environment), "python");
  const { code, err } = await runTool(process.execPath, [setUp, "--folder", folder, "site"], {
    env: terminal.environment,
    onErr: (text) => progress.show(text.trim()),
  });
  if (code === 0) return join(folder, ".venv", "bin", "python");
  throw new CliError({ code: "program-missing", message: `the contract's projector cannot run: ${err.trim()}` });
}
