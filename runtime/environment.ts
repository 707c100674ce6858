import { errorMessage } from "./error-message.ts";
import { readUserBytesSync, userText } from "./user-file.ts";
import { INPUT_LIMITS } from "../model/input-limits.ts";

export type Environment = Readonly<Record<string, string | undefined>>;

/** An empty variable counts as unset: Compose files and unit files pass optional settings that way. */
export function variable(name: string, env: Environment = process.env): string | undefined {
  return env[name] === "" ? undefined : env[name];
}

/** The value of NAME, or the contents of the file that NAME_FILE names. */
export function secretVariable(name: string, env: Environment = process.env): string | undefined {
  const file = variable(`${name}_FILE`, env);
  if (file === undefined) return variable(name, env);
  if (variable(name, env) !== undefined) throw new Error(`set either ${name} or ${name}_FILE, not both`);
  try {
    return userText(readUserBytesSync(file, INPUT_LIMITS.secret), file).trim();
  } catch (cause) {
    throw new Error(`cannot read ${name}_FILE: ${errorMessage(cause)}`, { cause });
  }
}

export function portVariable(name: string, env: Environment = process.env): number | undefined {
  const text = variable(name, env);
  if (text === undefined) return undefined;
  if (/^\d+$/u.test(text) && Number(text) <= 65_535) return Number(text);
  throw new Error(`${name} must be a port number, not "${text}"`);
}
