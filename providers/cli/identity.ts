/** The rows by which a profile recognises a device. */
import { refusalOf } from "./login.ts";
import { type Shell, rowsOf } from "./shell.ts";

/** Of the platforms that lack `show version`: Comware and VRP, FortiOS, and PAN-OS. */
const OTHER_COMMANDS = ["display version", "get system status", "show system info"];

/** `isUnknown`: no profile has been chosen yet, so a refused command is followed by those of other platforms. */
export async function identityRows(shell: Shell, isUnknown: boolean): Promise<readonly string[]> {
  const { version } = shell.rules;
  if (version === undefined) return [];
  for (const command of [version, ...(isUnknown ? OTHER_COMMANDS : [])]) {
    const output = await shell.run(command);
    const rows = rowsOf(output);
    // A Unix shell may have programs of those names.
    const isRefused = rows.length < 5 && refusalOf(shell, output) !== undefined && !output.includes("not found");
    if (!isRefused) return rows;
  }
  return [];
}
