/** `tenure secrets`: the key that encrypts configuration secrets. Both commands run on the server's machine. */
import { existsSync } from "node:fs";
import type { Command } from "commander";
import { secretVariable } from "../../../runtime/environment.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { KEYS_VARIABLE, SecretError, keyIdOf, readKeyRing } from "../../../runtime/secrets/secret-keys.ts";
import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { jsonFlag, runOnJournal } from "./programs.ts";
import { type CliRun, addCommand } from "../command.ts";
import { refuseRemote } from "../../remote/server-access.ts";

export function addSecrets(program: Command, cli: CliRun): void {
  const secrets = program.command("secrets").description("Rotate or export the key that encrypts secrets");
  addCommand<{ readonly json?: true }>(secrets, cli, {
    usage: "rotate",
    summary: "Encrypt all stored secrets with a new key. Stop Tenure first. Open plans become stale.",
    examples: ["tenure secrets rotate"],
    run: ({ session, options }) => runOnJournal(session, "rotate-secrets-key", [session.actor, ...jsonFlag(options)]),
  });

  addCommand(secrets, cli, {
    usage: "export-key",
    summary: `Print the key in clear text, in the form of ${KEYS_VARIABLE}.`,
    examples: ["tenure secrets export-key"],
    run: async ({ session }) => {
      refuseRemote(session.terminal.environment);
      const keys = await existingKeys(dataPaths(session.dataFolder).secretKeys);
      const value = keys.map((key) => key.toString("base64")).join(",");
      session.result({ keyIds: keys.map(keyIdOf), value }, () => value);
      return ExitCode.ok;
    },
  });
}

async function existingKeys(folder: string): Promise<readonly Buffer[]> {
  try {
    const keys =
      existsSync(folder) || secretVariable(KEYS_VARIABLE) !== undefined ? (await readKeyRing(folder)).keys : [];
    if (keys.length > 0) return keys;
  } catch (error) {
    throw error instanceof SecretError ? new CliError({ code: error.code, message: error.message }) : error;
  }
  throw new CliError({
    code: "not-found",
    message: `there is no secrets key in ${folder}`,
    remedy: "set TENURE_HOME to the server's data directory",
  });
}
