/** The rule of `services/edits/unpredicted-lines.ts` for the services of a recorded put. */
import { dialectOf } from "../../codec/cli/dialect.ts";
import { UNMATCHED } from "../../codec/cli/pattern.ts";
import type { ProposalRequest } from "../../contract/activities/plan.ts";
import { lineEdits } from "../../plan/cli/line-edits.ts";
import { linesText } from "../../plan/cli/order/gaps.ts";
import { isReadOnlyCli } from "../../plan/cli/read-only.ts";
import { breathe } from "../../runtime/in-turns.ts";
import { RefusedError } from "../refused-error.ts";
import type { ServerContext } from "../server-context.ts";
import type { CompiledSubmission } from "./compile-context.ts";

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
    const added = edits.filter(({ action, pattern }) => action === "set" && pattern.name === UNMATCHED);
    if (added.length === 0) continue;
    const problem = `profile ${profile.name} cannot predict which line is replaced by ${linesText(added)}`;
    throw new RefusedError(`${desired.name}: ${problem}. Nothing was recorded: ${REMEDY}`, []);
  }
}
