/** Refuses a change that the device would reject because of state outside its configuration, such as its VTP role. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { hasMatch } from "../../codec/cli/extra-reads.ts";
import { maskedText, statementsIn } from "../../codec/cli/statements.ts";
import type { DataTree } from "../../model/tree.ts";
import { type LineEdit, lineEdits } from "../../plan/cli/line-edits.ts";
import { linesText } from "../../plan/cli/order/gaps.ts";
import { nestedText } from "../../plan/cli/placed-lines.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type DeviceConnection, canReadOutput } from "../../providers/capability.ts";
import { RefusedError } from "../../server/base/refused-error.ts";

export interface GuardedChange {
  readonly edits: readonly LineEdit[];
  readonly problem: string;
}

export async function refuseGuardedChanges(
  connection: DeviceConnection,
  profile: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<void> {
  const guarded = await guardedChange(connection, profile, before, after);
  if (guarded !== undefined)
    throw new RefusedError(`cannot change ${linesText(guarded.edits)}: ${guarded.problem}. Nothing was sent.`, []);
}

/** The first guard that objects. One whose `when` line the change replaces does not apply. */
export async function guardedChange(
  connection: DeviceConnection,
  { shell }: DeviceProfile,
  before: DataTree,
  after: DataTree,
): Promise<GuardedChange | undefined> {
  const dialect = dialectOf(before.schema);
  if (dialect === undefined || shell?.changeGuards === undefined || !canReadOutput(connection)) return undefined;
  const sides = [before, after].map(({ roots }) => statementsIn(dialect.root, roots).map((each) => maskedText([each])));
  const all = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
  for (const { line, when, command, refuse, problem } of shell.changeGuards) {
    if (!sides.every((texts) => hasMatch(when, texts))) continue;
    const edits = all.filter((edit) => hasMatch(line, [`${edit.action} ${nestedText(edit)}`]));
    if (edits.length > 0 && hasMatch(refuse, [await connection.readOutput(command)])) return { edits, problem };
  }
  return undefined;
}
