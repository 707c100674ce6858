/** Submits and compiles `set`, `delete` and `load`. */
import type { EditDocument, ProposalFinding, ShownDocument } from "../../../contract/documents.ts";
import { type Result, failure, mapOk, ok } from "../../../model/diagnostic.ts";
import { byDevice } from "../../../services/compile/device-results.ts";
import { type SecretKeeper, sealYields } from "../../../services/compile/secret-values.ts";
import type { DesiredDevice, DesiredState } from "../../../services/desired-state.ts";
import { compileEdit, editProblem } from "../../../services/edits/compile-edit.ts";
import type { CompiledEdit, Edit } from "../../../services/edits/edit.ts";
import type { EditTarget } from "../../../services/edits/file-yields.ts";
import { breathe, inTurns } from "../../../runtime/in-turns.ts";
import { proposeEdit } from "../../../services/edits/propose-edit.ts";
import { newerChange, withShownLines } from "../../../services/edits/shown-edit.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import { type CompiledSubmission, orRefuse, schemasFor } from "../../inventory/compile-context.ts";
import { stateFor } from "../../../services/put/narrow-state.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { secretKeepers } from "../../intent/services/service-secrets.ts";
import type { EditRequest } from "../../../contract/api/changes/requests.ts";
import type { StartedSubmission } from "../../../contract/api/common.ts";
import { missedLineNotices } from "./missed-line-notices.ts";
import { type Notice, asNotices } from "../../base/stored/notices.ts";
import { compileRestore } from "./restore-version.ts";
import { type StoredEdit, storeEdit } from "../../base/stored/stored-edit.ts";
import { decryptJson } from "../../base/stored/encrypted-json.ts";
import { type ResolvedEdit, resolveEdit } from "./edit-devices.ts";
import { type ChangeContext, type ChangeRequest, draftFor, startChange } from "./start-change.ts";
import type { ProposalRequest } from "../../../contract/activities/plan.ts";
import { hasIdentities } from "../../../codec/cli/line-identity.ts";

export async function submitEdit(
  context: ChangeContext,
  { devices, edit, review, ...change }: EditRequest,
  actor: string,
): Promise<StartedSubmission> {
  const resolved = await resolveEdit(context.store, devices, edit);
  return startEdit(context, resolved, { change, actor, draft: draftFor(review, change) });
}

export async function startEdit(
  context: ChangeContext,
  { ids, edit }: ResolvedEdit,
  request: ChangeRequest,
): Promise<StartedSubmission> {
  const document = await storeEdit(context.store, ids, withRefusals(edit, request));
  return startChange(context, { kind: "edit", document }, request);
}

function withRefusals(edit: Edit, { change: { mode, unmatchedLines }, draft }: ChangeRequest): Edit {
  if ((edit.kind !== "load" && edit.kind !== "fix") || unmatchedLines !== undefined) return edit;
  if (mode === "record") return { ...edit, refusesUnpredicted: true };
  if (draft && edit.kind === "load") return { ...edit, refusesUnmatched: true, isStrict: true };
  return mode === "plan" ? { ...edit, refusesUnmatched: true } : edit;
}

/** `supposed` replaces devices of desired state, for a trial. The state then has no services. */
export async function compileStoredEdit(
  context: ServerContext,
  digest: string,
  {
    actor,
    agent,
    limitsSecretRefs,
  }: Pick<ProposalRequest, "actor" | "agent"> & { readonly limitsSecretRefs?: true | undefined },
  supposed?: readonly DesiredDevice[],
): Promise<CompiledSubmission> {
  const document = await readFormat<EditDocument>(context.read, digest, "tenure-edit/1");
  const edit = (await decryptJson(context.store, document.edit)) as StoredEdit;
  const present = await stateFor(await desiredNow(context.store), document.devices, []);
  const state = supposed === undefined ? present : unownedState(present, supposed);
  const keeperOf = secretKeepers({ ...context, agent, limitsSecretRefs });
  const results = [];
  const notices: Notice[] = [];
  for (const id of document.devices) {
    await breathe();
    const record = await context.device(id);
    const desired = state.devices.get(id) ?? (await context.imported(record));
    const target: EditTarget = {
      device: record.name,
      desired,
      schema: await context.schemaOf(desired.moduleSet),
      profile: context.profileOf(record),
      isSecret: (node, text) => context.isSecret(record, node, text),
      acceptsLiteral: () => true,
    };
    let compiled: Result<CompiledEdit>;
    if (edit.kind === "restore") {
      const restore = await compileRestore(context, record, edit.version, target);
      notices.push(...asNotices("request", restore.notices));
      compiled = ok(restore.edit);
    } else compiled = await compileSealed(edit, target, keeperOf(id));
    const shown = document.shown?.filter(({ device }) => device === id) ?? [];
    results.push({ id, device: record.name, result: corrected(compiled, shown, target) });
  }
  const edits = orRefuse(byDevice(results));
  notices.push(
    ...missedLineNotices(results.map(({ id, device }) => ({ device, missed: edits.get(id)?.missed ?? [] }))),
  );
  return {
    state,
    proposal: orRefuse(await inTurns(proposeEdit(state, await schemasFor(context, state), edits, actor))),
    warnings: results.flatMap(({ id, device }) => loadWarnings(id, device, edits.get(id) ?? {})),
    terms: {
      ...(edit.kind === "restore" && { restoredVersion: edit.version }),
      ...(notices.length > 0 && { notices }),
    },
  };
}

function unownedState(state: DesiredState, supposed: readonly DesiredDevice[]): DesiredState {
  const all = [...state.devices.values(), ...supposed];
  return { ...state, services: new Map(), devices: new Map(all.map((each) => [each.device, { ...each, links: [] }])) };
}

function corrected(
  compiled: Result<CompiledEdit>,
  shown: readonly ShownDocument[],
  target: EditTarget,
): Result<CompiledEdit> {
  if (shown.some(({ moduleSet }) => moduleSet !== target.desired.moduleSet))
    return failure([
      editProblem("edit-path", "the device's dialect has changed since the failed plan", "repeat the original command"),
    ]);
  for (const each of shown) {
    const path = each.basis && newerChange(each, each.basis, target.desired);
    if (path === undefined) continue;
    const message = `${path} has changed since the failed plan, and --as-shown would undo that`;
    return failure([editProblem("edit-path", message, "repeat the original command")]);
  }
  return mapOk(compiled, (edit) => shown.reduce((sum, each) => withShownLines(sum, each, target), edit));
}

function loadWarnings(
  device: string,
  name: string,
  { skipped = [], notes = [] }: Partial<CompiledEdit>,
): readonly ProposalFinding[] {
  const warning = { device, name, severity: "warning" } as const;
  const volatile = "not loaded, because the device's profile treats such an entry as state (volatile)";
  return [
    ...skipped.map((path) => ({ ...warning, path, code: "volatile-entry", message: volatile })),
    ...notes.map((message) => ({ ...warning, path: "/", code: "cli-text", message })),
  ];
}

async function compileSealed(edit: Edit, target: EditTarget, secrets: SecretKeeper): Promise<Result<CompiledEdit>> {
  const identify = hasIdentities(target.schema) ? await secrets.identifier?.() : undefined;
  const compiled = await inTurns(compileEdit(edit, { ...target, identify }));
  if (compiled.kind === "error") return compiled;
  return mapOk(await sealYields(compiled.value.yields, { ...target, secrets }), (yields) => ({
    ...compiled.value,
    yields,
  }));
}
