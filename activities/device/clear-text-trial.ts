/**
 * A plan's commands are derived with fingerprints, but the writer sends clear text, which can be unsendable: IOS never
 * shows the passwords of an SNMPv3 user, and a stored secret may have a question mark. So planning tries that text too.
 */
import { dialectOf } from "../../codec/cli/dialect.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import { formatInstancePath, isAtOrBelow } from "../../model/path.ts";
import { lineAt, stateOf } from "../../codec/cli/predict/state.ts";
import type { Barred } from "../../plan/cli/left-out/dependents.ts";
import { refusedLines } from "../../plan/cli/left-out/trial.ts";
import { quotedLine } from "../../plan/cli/placed-lines.ts";
import { applyOperations } from "../../plan/compare/apply-operations.ts";
import { writtenSecrets } from "../../plan/device/secrets/written-secrets.ts";
import { revealOperations } from "../../plan/render/reveal.ts";
import type { DevicePlan } from "../../plan/section/plan-device.ts";
import { RefusedError } from "../../server/base/refused-error.ts";
import type { SectionRequest } from "./section-request.ts";

const SHOWN_ERRORS = 20;

/**
 * The lines that the writer would refuse. The plan's secrets must be stored already. On any protocol, this throws for a
 * secret that cannot be decrypted or is only a placeholder.
 */
export async function refusedInClearText(
  { documents, target, observed }: SectionRequest,
  { operations }: DevicePlan,
  { needsUndo }: { readonly needsUndo: boolean },
): Promise<readonly Barred[]> {
  const { reveal, conceal } = await documents.revealer(target.device, operations);
  const before = observed.tree;
  const dialect = dialectOf(before.schema);
  if (dialect === undefined) return [];
  const after = applyOperations(before, revealOperations(operations, { reveal }));
  const writesSetup = target.restores === "replacement";
  const refused = refusedLines({ dialect, before, after, writesSetup, needsUndo });
  return refused.map(({ path, reason }) => ({ path, reason: conceal(reason) }));
}

/** Those of them that have a secret. A plan without secrets needs no trial. */
export async function unsendableSecrets(request: SectionRequest, plan: DevicePlan): Promise<readonly Barred[]> {
  const secrets = [...writtenSecrets(plan.operations)];
  if (secrets.length === 0) return [];
  const refused = await refusedInClearText(request, plan, { needsUndo: false });
  return refused.filter((line) => secrets.some(({ path }) => isAtOrBelow(path, formatInstancePath(line.path))));
}

export async function refuseUnsendableSecrets(request: SectionRequest, plan: DevicePlan): Promise<void> {
  const unsendable = await unsendableSecrets(request, plan);
  if (unsendable.length === 0) return;
  const diagnostics = unsendable.slice(0, SHOWN_ERRORS).map((each) => diagnosticOf(plan, each));
  throw new RefusedError(`${diagnostics.map(({ message }) => message).join("; ")}. Nothing was sent.`, diagnostics);
}

function diagnosticOf({ expected }: DevicePlan, { path, reason }: Barred): Diagnostic {
  const id = formatInstancePath(path);
  const line = lineAt(stateOf(expected), path);
  const message = `cannot write ${line === undefined ? id : quotedLine(line)}: ${reason}`;
  return { code: "cli-command", severity: "error", message, places: [{ kind: "instance", path: id }] };
}
