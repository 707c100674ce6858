// Checks the Python that makes the virtual environment against `.python-version`.
import { readFileSync } from "node:fs";
import { run } from "./run.mjs";

export const NEEDED_PYTHON = readFileSync(new URL("../../.python-version", import.meta.url), "utf8").trim();

/** Why this program cannot serve as the project's Python. Undefined if it can. */
export async function pythonProblem(program) {
  const { code, text } = await run(program, ["--version"], { output: "keep" });
  const version = code === 0 ? /^Python (\d+\.\d+)/m.exec(text)?.[1] : undefined;
  if (version === undefined) return `${program} does not run as Python: ${text.trim()}`;
  const isOlder = version.localeCompare(NEEDED_PYTHON, "en", { numeric: true }) < 0;
  return isOlder ? `${program} is Python ${version}` : undefined;
}
