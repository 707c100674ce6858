/** Refuses a change that the device would reject because of state outside its configuration, such as its VTP role. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { hasMatch } from "../../codec/cli/extra-reads.ts";
import { maskedText, statementsIn } from "../../codec/cli/statements.ts";
import type { DataTree } from "../../model/tree.ts";
import { lineEdits } from "../../plan/cli/line-edits.ts";
import { linesText } from "../../plan/cli/order/gaps.ts";
import { nestedText } from "../../plan/cli/placed-lines.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type DeviceConnection, canReadOutput } from "../../providers/capability.ts";
import { RefusedError } from "../../server/refused-error.ts";

export async function refuseGuardedChanges(
  connection: DeviceConnection,
  { shell }: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<void> {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined || shell?.changeGuards === undefined || !canReadOutput(connection)) return;
  const present = statementsIn(dialect.root, before.roots).map((each) => maskedText([each]));
  const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  for (const { line, when, command, refuse, problem } of shell.changeGuards) {
    if (!hasMatch(when, present)) continue;
    const guarded = edits.filter((edit) => hasMatch(line, [`${edit.action} ${nestedText(edit)}`]));
    if (guarded.length === 0) continue;
    const output = await connection.readOutput(command);
    if (hasMatch(refuse, [output]))
      throw new RefusedError(`cannot change ${linesText(guarded)}: ${problem}. Nothing was sent.`, []);
  }
}
