/** The put of a user's documents. It also refuses what they must ask for: a wait, a peer without policies, and a harmful effect. */
import { type Result, failure } from "../../model/diagnostic.ts";
import type { PutInstance } from "../ownership/propose.ts";
import type { PresentState } from "./present-state.ts";
import type { PutRequest } from "./put-request.ts";
import { type ProposedPut, compilePut, proposePut } from "./put.ts";

export async function guardedPut(request: PutRequest, present: PresentState): Promise<Result<ProposedPut>> {
  const compiled = await compilePut(request, present);
  if (compiled.kind === "error") return compiled;
  // Without the devices' configuration, every peer seems new and every precondition unmet.
  if (present.configuration === "unknown") return proposePut(compiled.value);
  const { outputs, retried } = compiled.value;
  const waits = outputs.filter(isGuarded).flatMap(({ unaskedWaits = [] }) => unaskedWaits);
  if (waits.length > 0) return failure(waits);
  const guarded = [...outputs, ...retried].filter(isGuarded);
  return proposePut(compiled.value, new Set(guarded.map(({ name }) => name)));
}

function isGuarded({ details }: PutInstance): boolean {
  return details?.isGuarded === true;
}
