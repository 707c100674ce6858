import { inTurns } from "../../../runtime/in-turns.ts";
import type { DesiredState } from "../../../services/desired-state.ts";
import { proposeInSteps } from "../../../services/ownership/propose.ts";
import { removeDefinition } from "../../../services/ownership/remove-definition.ts";
import { narrowState, stateForStatuses } from "../../../services/put/narrow-state.ts";
import { nestedNames } from "../../../services/review/stored-json.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import {
  type CompileContext,
  type CompiledSubmission,
  accessFinder,
  orRefuse,
  schemasFor,
} from "../../inventory/compile-context.ts";
import { noticesOf } from "./put-notes.ts";

export async function compileRemove(
  context: CompileContext,
  { service, keep }: { readonly service: string; readonly keep?: true },
): Promise<CompiledSubmission> {
  const store = await desiredNow(context.store);
  const options = { accessOf: accessFinder(context, await context.store.devices()) };
  const proposeIn = async (state: DesiredState): Promise<CompiledSubmission> => {
    const schemas = await schemasFor(context, state);
    const result = await inTurns(
      proposeInSteps(state, schemas, [{ kind: "remove", name: service, keep }], [], options),
    );
    return { state, proposal: orRefuse(result) };
  };
  const narrow = await proposeIn(await narrowState(store, [], [service]));
  const wider = await stateForStatuses(store, narrow.state, narrow.proposal);
  const proposed = wider === undefined ? narrow : await proposeIn(wider);
  const { warnings } = proposed.proposal;
  return { ...proposed, ...(warnings && { terms: { notices: noticesOf(warnings) } }) };
}

export async function compileRemoveDefinition({ store }: CompileContext, name: string): Promise<CompiledSubmission> {
  const state = await store.desiredState({ devices: [], services: "all" });
  const nesting: string[] = [];
  for (const { name: outer, document } of state.definitions.values()) {
    const nested = nestedNames(JSON.parse(await store.documents.getText(document)));
    if (outer !== name && nested.includes(name)) nesting.push(outer);
  }
  return { state, proposal: orRefuse(removeDefinition(state, name, nesting)) };
}
