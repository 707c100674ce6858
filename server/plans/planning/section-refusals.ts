/** Guards that read only a plan's sections and options. Neither can change, so they are asked once. */
import { testRefusal } from "../../../plan/device-test/terms.ts";
import { unguardedManagementRefusal } from "../../../plan/text/write-text.ts";
import { RefusedError } from "../../refused-error.ts";
import type { ServerContext } from "../../server-context.ts";
import type { PlannedChange } from "../pending-change.ts";
import { storedSection } from "../plan-document.ts";

export async function refuseUnsafeTest({ store }: ServerContext, { request, sections }: PlannedChange): Promise<void> {
  if (request.options.test === undefined) return;
  for (const { name, section } of sections) {
    const { operations, effects } = await storedSection(store, section);
    const refusal = testRefusal(name, operations, effects);
    if (refusal !== undefined) throw new RefusedError(refusal, []);
  }
}

export function refuseUnmatchedLines({ request, sections }: PlannedChange): void {
  if (request.options.unmatchedLines === "allow") return;
  for (const { name, unsure, write } of sections) {
    if (unsure === undefined || write?.commitClass !== "direct") continue;
    throw new RefusedError(
      `${name}: ${unsure}, and the device has no rollback timer. Extend its profile, or repeat the command with --allow-unmatched-lines`,
      [],
    );
  }
}

export function refuseUnguardedManagement({ request, sections }: PlannedChange): void {
  if (request.options.managementPath === "allow") return;
  const refusal = unguardedManagementRefusal(sections);
  if (refusal !== undefined) throw new RefusedError(refusal, []);
}
