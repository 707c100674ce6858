/** Guards that read only a plan's sections and options. Neither can change, so they are asked once. */
import { FailureType } from "../../../../contract/failure.ts";
import { type ReasonCode, fewReasons } from "../../../../plan/review/reason.ts";
import { testRefusal } from "../../../../plan/device-test/terms.ts";
import { unguardedManagementRefusal } from "../../../../plan/text/write-text.ts";
import { computedEffects, withoutHarmless } from "../../../../plan/documents/plan-document.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import type { PlannedChange } from "../pending-change.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import type { Diagnostic } from "../../../../model/diagnostic.ts";
import { groupBy } from "../../../../model/grouped.ts";
import type { CommandDiagnosticCode } from "../../../../plan/cli/commands.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { portTestRefusal } from "./port-test-refusal.ts";

const SHOWN_DEVICES = 5;

export async function refuseUnsafeTest(context: ServerContext, { request, sections }: PlannedChange): Promise<void> {
  if (request.options.test === undefined) return;
  const { port } = request.options.test;
  for (const { name, section } of sections) {
    const stored = await storedSection(context.store, section);
    const known = withoutHarmless(computedEffects(stored.effects));
    const refusal =
      port === undefined ? testRefusal(name, stored.operations, known) : await portTestRefusal(context, stored, port);
    if (refusal !== undefined) throw new RefusedError(refusal, []);
  }
}

export function refuseUnmatchedLines({ request, sections }: PlannedChange): void {
  if (request.options.unmatchedLines === "allow") return;
  const direct = sections.filter(({ write }) => write?.commitClass === "direct");
  const reasons = direct.flatMap(({ name, unsure = [] }) => unsure.map((reason) => ({ name, reason })));
  const diagnostics = groupBy(reasons, ({ reason }) => reason).map((same): Diagnostic<CommandDiagnosticCode> => {
    const message = `${namesText(
      same.map(({ name }) => name),
      SHOWN_DEVICES,
    )}: ${same[0].reason}`;
    return { code: "cli-command", severity: "error", message, places: [] };
  });
  const [first, ...others] = diagnostics;
  if (first === undefined) return;
  const more = others.length === 0 ? "" : ` (and ${String(others.length)} more)`;
  throw withoutPermission(
    "unmatched-lines",
    `${first.message}${more}, and the device has no rollback timer. Check the spelling; if the device prints a line so, extend its profile or repeat the command with --allow-unmatched-lines`,
    others.length === 0 ? [] : diagnostics,
  );
}

export function refuseUnguardedManagement({ request, sections }: PlannedChange): void {
  if (request.options.managementPath === "allow") return;
  const refusal = unguardedManagementRefusal(sections);
  if (refusal !== undefined) throw withoutPermission("management-path", refusal, []);
}

function withoutPermission(code: ReasonCode, message: string, diagnostics: readonly Diagnostic[]): RefusedError {
  return new RefusedError(message, diagnostics, FailureType.refused, { reasons: fewReasons([{ code, message }]) });
}
