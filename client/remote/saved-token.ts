/** The tokens that `tenure login` saved: one private file for each server. */
import { createHash } from "node:crypto";
import { mkdir, rm, writeFile } from "node:fs/promises";
import { dirname, join } from "node:path";
import { variable } from "../../runtime/environment.ts";
import { errorMessage } from "../../runtime/error-message.ts";
import { CliError } from "../cli-error.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";
import { readOptionalText } from "../text-file.ts";

export class SavedToken {
  readonly #path: string | undefined;

  /** `server` is an origin, or the data directory of a local server. */
  constructor(server: string, environment: NodeJS.ProcessEnv) {
    const home = variable("HOME", environment);
    const base = variable("XDG_CONFIG_HOME", environment) ?? (home && join(home, ".config"));
    this.#path = base && join(base, "tenure", "tokens", createHash("sha256").update(server).digest("hex").slice(0, 32));
  }

  async read(): Promise<string | undefined> {
    return this.#path && readOptionalText(this.#path, INPUT_LIMITS.secret);
  }

  async write(token: string): Promise<void> {
    try {
      if (this.#path === undefined) throw new Error("HOME is not set");
      await mkdir(dirname(this.#path), { recursive: true, mode: 0o700 });
      await writeFile(this.#path, token, { mode: 0o600 });
    } catch (error) {
      throw new CliError({
        code: "not-saved",
        message: `cannot save the token: ${errorMessage(error)}`,
        remedy: "set TENURE_TOKEN instead",
      });
    }
  }

  async remove(): Promise<void> {
    if (this.#path !== undefined) await rm(this.#path, { force: true });
  }
}
