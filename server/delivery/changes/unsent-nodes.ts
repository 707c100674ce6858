/** Checks a compiled submission for nodes that would not be sent to a device. */
import type { Submission } from "../../../contract/workflows.ts";
import type { Diagnostic } from "../../../model/diagnostic.ts";
import type { Item } from "../../../model/item.ts";
import type { Schema } from "../../../model/schema.ts";
import { withExemptions } from "../../../model/validation/policy.ts";
import type { DesiredState, DeviceWrites } from "../../../services/desired-state.ts";
import {
  DesiredChange,
  type UnsentLinks,
  mayHaveUnsent,
  withUnsentStatuses,
} from "../../../services/ownership/unsent-nodes.ts";
import { type CompiledSubmission, refusal, schemasFor, subjectOn } from "../../inventory/compile-context.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { DocumentError } from "../../../graph/documents/typed-documents.ts";
import { NotContentError } from "../../../codec/json/content-members.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import { withSubject } from "../../../model/error-subject.ts";

/** Throws Refused for a put or an edit that writes such a node. */
export async function withUnsentNodes(
  context: ServerContext,
  { kind }: Submission,
  compiled: CompiledSubmission,
): Promise<CompiledSubmission> {
  if (kind === "decommission") return compiled;
  const { state, proposal } = compiled;
  const schemas = await schemasFor(context, state);
  const requested = new Map(
    kind === "put" || kind === "edit" ? proposal.wishes.map(({ device, put }) => [device, put]) : [],
  );
  const diagnostics: Diagnostic[] = [];
  const unsent: UnsentLinks = new Map();
  for (const writes of proposal.body.devices) {
    await breathe();
    const put = requested.get(writes.device) ?? [];
    try {
      const change = await deviceChange(context, { state, schemas }, writes, put);
      diagnostics.push(...change.refusals(put));
      unsent.set(writes.device, change.unsentLinks());
    } catch (error) {
      throw withSubject(error, subjectOn(compiled, writes.device));
    }
  }
  if (diagnostics.length > 0) throw refusal(diagnostics);
  return {
    ...compiled,
    proposal: { ...proposal, body: withUnsentStatuses(state, proposal.body, unsent, "begin-and-end") },
  };
}

export async function deviceChange(
  context: ServerContext,
  { state, schemas }: { readonly state: DesiredState; readonly schemas: ReadonlyMap<string, Schema> },
  writes: DeviceWrites,
  requested: readonly Item[] = [],
): Promise<DesiredChange> {
  const [before, schema] = [state.devices.get(writes.device), schemas.get(writes.device)];
  if (before === undefined || schema === undefined) throw new RangeError(`no state of device ${writes.device}`);
  const quirks = context.quirksOf(await context.device(writes.device));
  const policy = withExemptions(context.validationPolicy, quirks.exemptions);
  const input = { before, writes, schema, policy, quirks };
  // An import may change the modules, or rewrite most of the device.
  const isEdit = writes.put.length < before.items.size && (writes.moduleSet ?? before.moduleSet) === before.moduleSet;
  const isNeeded = isEdit && mayHaveUnsent(input, requested) && schema === (await context.schemaOf(before.moduleSet));
  const trees = isNeeded ? await context.goals.trees(before, writes).catch(unlessInvalid) : undefined;
  return new DesiredChange({ ...input, trees });
}

/** An import must be able to replace items that the schema no longer accepts. */
export function unlessInvalid(error: unknown): undefined {
  if (!(error instanceof DocumentError || error instanceof NotContentError)) throw error;
}
