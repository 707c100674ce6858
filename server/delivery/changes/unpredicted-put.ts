/**
 * Without a pattern, nothing says whether `port vlan 20` replaces `port vlan 10` or joins it. A recorded put that would
 * leave both in the desired state of a read-only device is refused, because the device may never match it.
 */
import { dialectOf } from "../../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../../codec/cli/pattern.ts";
import type { ProposalRequest } from "../../../contract/activities/plan.ts";
import { lineEdits } from "../../../plan/cli/line-edits.ts";
import { linesText } from "../../../plan/cli/order/gaps.ts";
import { isReadOnlyCli } from "../../../plan/cli/read-only.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import type { CompiledSubmission } from "../../inventory/compile-context.ts";
import { parentPathText } from "../../../model/path.ts";

const REMEDY =
  "change the device out of band and accept the drift first; if no line replaces another, repeat the command with --allow-unmatched-lines";

export async function refuseUnpredictedPut(
  context: ServerContext,
  { state, proposal }: CompiledSubmission,
  request?: ProposalRequest,
): Promise<void> {
  if (request?.refusesUnpredicted !== true || request.submission.kind !== "put") return;
  for (const writes of proposal.body.devices) {
    const desired = state.devices.get(writes.device);
    if (desired === undefined || writes.put.length === 0) continue;
    const profile = context.profileOf(await context.device(writes.device));
    if (!isReadOnlyCli(profile)) continue;
    await breathe();
    const { before, after } = await context.goals.trees(desired, writes);
    const dialect = dialectOf(before.schema);
    if (dialect === undefined) continue;
    const edits = lineEdits({ above: [], pattern: dialect.root, before: before.roots, after: after.roots });
    const removed = new Set(writes.remove);
    const kept = new Set([...desired.items.keys()].filter((path) => !removed.has(path)).map(withoutLastWord));
    const unmatched = edits.filter(({ action, pattern }) => action === "set" && pattern.name === UNMATCHED);
    const added = unmatched.filter(({ id }) => kept.has(withoutLastWord(id)));
    if (added.length === 0) continue;
    const problem = `profile ${profile.name} cannot predict which line is replaced by ${linesText(added)}`;
    throw new RefusedError(`${desired.name}: ${problem}. Nothing was recorded: ${REMEDY}`, []);
  }
}

/** The path of a line without a pattern ends with the text of the line. One of a single word stays whole. */
function withoutLastWord(path: string): string {
  const space = path.lastIndexOf(" ");
  return space > parentPathText(path).length ? path.slice(0, space) : path;
}
