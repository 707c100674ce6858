/** Compares the commands that are about to be sent with the list of a plan. */
import { type Command, commandLines } from "./commands.ts";

/** How a plan lists a value that a `secrets` rule of the profile hides, but the dialect does not mask. */
const FINGERPRINT = /secret [^\s:]+:[0-9a-f]{12}/u;

/** The index of the first listed line that differs, or the list's length if there are more commands. Undefined if they agree. */
export function firstDifference(listed: readonly string[], commands: readonly Command[]): number | undefined {
  let at = 0;
  for (const command of commands) {
    const rows = commandLines([command]);
    if (rows.every((row, offset) => row === listed[at + offset])) at += rows.length;
    else if (fitsAroundSecret(listed[at] ?? "", rows.join("\n"))) at += 1;
    else return at;
  }
  return at < listed.length ? at : undefined;
}

function fitsAroundSecret(listed: string, command: string): boolean {
  const [start = "", end] = listed.split(FINGERPRINT);
  return end !== undefined && command.startsWith(start) && command.endsWith(end);
}
