/** `tenure secrets`: the key that encrypts configuration secrets. Its commands run on the server's machine. */
import { existsSync, fchmodSync, fstatSync } from "node:fs";
import { rename, writeFile } from "node:fs/promises";
import type { Command } from "commander";
import { secretVariable } from "../../../runtime/environment.ts";
import { errorMessage } from "../../../runtime/error-message.ts";
import { dataPaths } from "../../../runtime/paths.ts";
import { newRecoveryKey } from "../../../runtime/secrets/recovery-key.ts";
import { KEYS_VARIABLE, SecretError, keyIdOf, readKeyRing } from "../../../runtime/secrets/secret-keys.ts";
import { CliError } from "../../cli-error.ts";
import { ExitCode } from "../exit-code.ts";
import { jsonFlag, runOnJournal } from "./programs.ts";
import { type CliRun, addCommand, argument } from "../command.ts";
import { refuseRemote } from "../../remote/server-access.ts";

const STANDARD_OUTPUT = 1;
const PRIVATE = 0o600;

export function addSecrets(program: Command, cli: CliRun): void {
  const secrets = program.command("secrets").description("Rotate or export the key that encrypts secrets");
  addCommand<{ readonly json?: true }>(secrets, cli, {
    usage: "rotate",
    summary: "Encrypt all stored secrets with a new key. Stop Tenure first. Open plans become stale.",
    examples: ["tenure secrets rotate"],
    run: ({ session, options }) => runOnJournal(session, "rotate-secrets-key", [session.actor, ...jsonFlag(options)]),
  });

  addCommand(secrets, cli, {
    usage: "export-key [file]",
    summary: `Write the key to a new file that only you can read, or print it, in the form of ${KEYS_VARIABLE}.`,
    examples: ["tenure secrets export-key secret-keys"],
    run: async ({ session, args: [file] }) => {
      refuseRemote(session.terminal.environment);
      const keys = await existingKeys(dataPaths(session.dataFolder).secretKeys);
      const value = keys.map((key) => key.toString("base64")).join(",");
      const keyIds = keys.map(keyIdOf);
      if (file === undefined) {
        // The shell has created the file of a redirection with the user's umask.
        if (fstatSync(STANDARD_OUTPUT).isFile()) fchmodSync(STANDARD_OUTPUT, PRIVATE);
        session.result({ keyIds, value }, () => value);
      } else {
        await writeKeyFile(file, `${value}\n`);
        session.result({ keyIds, file }, () => `Wrote the secrets key to ${file}.`);
      }
      return ExitCode.ok;
    },
  });

  addCommand(secrets, cli, {
    usage: "recovery-key <file>",
    summary: "Create a recovery key in a new file. Later backups hold the secrets key, encrypted to it.",
    examples: ["tenure secrets recovery-key recovery.pem"],
    run: async ({ session, args }) => {
      refuseRemote(session.terminal.environment);
      const file = argument(args, 0);
      const paths = dataPaths(session.dataFolder);
      await existingKeys(paths.secretKeys);
      const { publicKey, privateKey } = newRecoveryKey();
      await writeKeyFile(file, privateKey);
      await writeFile(`${paths.recoveryKey}.tmp`, publicKey, { flush: true });
      await rename(`${paths.recoveryKey}.tmp`, paths.recoveryKey);
      session.result({ file }, () => `Wrote the recovery key to ${file}. Move it off this machine, and make a backup.`);
      return ExitCode.ok;
    },
  });

  addCommand<{ readonly json?: true }>(secrets, cli, {
    usage: "accept-loss",
    summary: "Declare a missing key lost, so that Tenure creates a new one. Stop Tenure first.",
    examples: ["tenure secrets accept-loss"],
    run: ({ session, options }) => runOnJournal(session, "accept-key-loss", [session.actor, ...jsonFlag(options)]),
  });
}

async function writeKeyFile(file: string, text: string): Promise<void> {
  try {
    await writeFile(file, text, { flag: "wx", mode: PRIVATE, flush: true });
  } catch (error) {
    throw new CliError({ code: "unwritable", message: `${file} cannot be written: ${errorMessage(error)}` }, error);
  }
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
