/**
 * Credentials by reference: `env:PREFIX`, `file:PATH`, `command:PATH` or `agent:[USER]`. The worker resolves them at the
 * moment of use; they live in memory only and never enter a record, a payload, a log or an error.
 */
import { execFile } from "node:child_process";
import { stat } from "node:fs/promises";
import { promisify } from "node:util";
import { errorCode } from "../durable-folder.ts";
import { InputLimitError, readUserFile } from "../user-file.ts";
import { INPUT_LIMITS } from "../../model/input-limits.ts";

export interface SshLogin {
  readonly username: string;
  readonly enable?: string;
  readonly proof:
    | { readonly kind: "password"; readonly password: string }
    | { readonly kind: "private-key"; readonly privateKey: string; readonly passphrase?: string }
    | { readonly kind: "agent"; readonly socket: string | undefined };
}

export interface TlsLogin {
  readonly username: string;
  readonly proof:
    | { readonly kind: "password"; readonly password: string }
    | { readonly kind: "token"; readonly token: string }
    | { readonly kind: "certificate" };
  readonly client?: { readonly certificate: string; readonly key: string; readonly passphrase?: string };
}

export class CredentialsError extends Error {
  readonly reference: string;
  /** The look-up itself failed, as when a secret store is down. */
  readonly retryable: boolean;
  constructor(reference: string, message: string, { retryable = false } = {}) {
    super(`credentials ${reference}: ${message}`);
    this.name = "CredentialsError";
    this.reference = reference;
    this.retryable = retryable;
  }
}

const VARIABLES = {
  username: "USERNAME",
  password: "PASSWORD",
  enable: "ENABLE",
  token: "TOKEN",
  key: "KEY",
  keyFile: "KEY_FILE",
  passphrase: "PASSPHRASE",
} as const;
type Fields = Readonly<Partial<Record<keyof typeof VARIABLES, string>>>;

const COMMAND_TIMEOUT_MS = 10_000;

/** An SSH login; a key is preferred to a password. A CredentialsError names what is missing, never a value. */
export async function resolveCredentials(
  reference: string,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<SshLogin> {
  const [kind, rest] = splitOnce(reference);
  if (kind === "agent") return { username: rest, proof: { kind: "agent", socket: environment["SSH_AUTH_SOCK"] } };
  const fields = await lookUp(reference, environment);
  const user = { username: requireUsername(reference, fields), ...(fields.enable && { enable: fields.enable }) };
  const privateKey = await keyOf(reference, fields);
  if (privateKey !== undefined) return { ...user, proof: { kind: "private-key", privateKey, ...passphraseOf(fields) } };
  if (fields.password === undefined) throw new CredentialsError(reference, "no password or key is set");
  return { ...user, proof: { kind: "password", password: fields.password } };
}

/** A login over TLS; a token is preferred to a password. The key belongs to the client certificate, if there is one. */
export async function resolveTlsCredentials(
  reference: string,
  certificate: string | undefined,
  environment: NodeJS.ProcessEnv = process.env,
): Promise<TlsLogin> {
  const fields = await lookUp(reference, environment);
  const { username = "", token = "", password } = fields;
  const client = certificate === undefined ? {} : { client: await clientOf(reference, fields, certificate) };
  if (token !== "") return { username, proof: { kind: "token", token }, ...client };
  if (password === undefined && certificate !== undefined)
    return { username, proof: { kind: "certificate" }, ...client };
  if (password === undefined)
    throw new CredentialsError(reference, "no password or token, and no client certificate (--tls-cert)");
  return { username: requireUsername(reference, fields), proof: { kind: "password", password }, ...client };
}

async function clientOf(
  reference: string,
  fields: Fields,
  certificate: string,
): Promise<NonNullable<TlsLogin["client"]>> {
  const key = await keyOf(reference, fields);
  if (key !== undefined) return { certificate, key, ...passphraseOf(fields) };
  throw new CredentialsError(reference, "no key for the client certificate; set key or keyFile (_KEY or _KEY_FILE)");
}

async function lookUp(reference: string, environment: NodeJS.ProcessEnv): Promise<Fields> {
  const [kind, rest] = splitOnce(reference);
  switch (kind) {
    case "env":
      return stringFields(Object.entries(VARIABLES).map(([field, name]) => [field, environment[`${rest}_${name}`]]));
    case "file": {
      const { mode } = await stat(rest).catch(unreadable(reference, "the file"));
      if ((mode & 0o077) !== 0)
        throw new CredentialsError(reference, "other users can read the file; set its mode to 0600");
      return parseJson(
        reference,
        await readUserFile(rest, INPUT_LIMITS.secret).catch(unreadable(reference, "the file")),
      );
    }
    case "command": {
      const options = { timeout: COMMAND_TIMEOUT_MS, env: environment };
      const { stdout } = await promisify(execFile)(rest, [], options).catch(() => {
        throw new CredentialsError(reference, "the command failed", { retryable: true });
      });
      return parseJson(reference, stdout);
    }
    default:
      throw new CredentialsError(reference, "expected env:PREFIX, file:PATH or command:PATH, or agent:[USER] for SSH");
  }
}

/** Retryable, because a mounted secret disappears for a moment when it is rotated. */
function unreadable(reference: string, what: string): (error: unknown) => never {
  return (error) => {
    if (error instanceof InputLimitError) throw new CredentialsError(reference, error.message);
    const reason = errorCode(error) === "ENOENT" ? "does not exist" : "cannot be read";
    throw new CredentialsError(reference, `${what} ${reason}`, { retryable: true });
  };
}

function splitOnce(text: string): readonly [string, string] {
  const at = text.indexOf(":");
  return at < 0 ? [text, ""] : [text.slice(0, at), text.slice(at + 1)];
}

function parseJson(reference: string, text: string): Fields {
  try {
    const value: unknown = JSON.parse(text.replace(/^\uFEFF/u, ""));
    if (typeof value === "object" && value !== null) return stringFields(Object.entries(value));
  } catch {
    // The parser's message would quote the text.
  }
  throw new CredentialsError(reference, "not a JSON object");
}

function stringFields(entries: readonly (readonly [string, unknown])[]): Fields {
  return Object.fromEntries(entries.filter(([, value]) => typeof value === "string"));
}

function requireUsername(reference: string, { username = "" }: Fields): string {
  if (username !== "") return username;
  const [kind, prefix] = splitOnce(reference);
  const where = `: ${prefix}_USERNAME is not set in the environment in which \`tenure up\` or the worker was started`;
  throw new CredentialsError(reference, `no username${kind === "env" ? where : ""}`);
}

async function keyOf(reference: string, { key, keyFile }: Fields): Promise<string | undefined> {
  if (key !== undefined || keyFile === undefined) return key;
  return readUserFile(keyFile, INPUT_LIMITS.secret).catch(unreadable(reference, "the key file"));
}

function passphraseOf({ passphrase }: Fields): { readonly passphrase?: string } {
  return passphrase === undefined ? {} : { passphrase };
}
