/** Show commands with names from a device's output, and the errors of their replies. */
import { deviceText } from "../transport/device-text.ts";
import { filled } from "./write/session-commands.ts";
import { ShowCommandError } from "../read-state.ts";

export type RunCommand = (command: string) => Promise<string>;

type Values = Readonly<Record<string, string>>;

/** One word, without the characters that start a filter, a comment or the help. */
const PLAIN_WORD = /^[\w.:/%@+-]+$/u;

/** Why the device would not take one of these values as a name. */
export function valuesProblem(values: Values): string | undefined {
  const unsafe = values["vrf"] === "all" ? "all" : Object.values(values).find((each) => !PLAIN_WORD.test(each));
  return unsafe === undefined ? undefined : `${deviceText(JSON.stringify(unsafe))} cannot be used in a command`;
}

/** Replaces each `{name}`. Throws if a value would change the meaning of the command. */
export function showCommand(template: string, values: Values): string {
  const problem = valuesProblem(values);
  if (problem !== undefined) throw new Error(problem);
  return filled(template, values);
}

export function refusedCommand(command: string, refusal: string): Error {
  return new ShowCommandError(`the device refused "${command}": ${deviceText(refusal)}`);
}

export function unknownOutput(command: string, line: string): Error {
  return new ShowCommandError(`unknown output of "${command}": ${deviceText(line)}`);
}
