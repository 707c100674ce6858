import { type Result, failure, mapOk } from "../../model/diagnostic.ts";
import { namesOf } from "../compile/device-results.ts";
import type { DesiredState } from "../desired-state.ts";
import { basisOf } from "./basis.ts";
import { type Proposal, propose } from "./propose.ts";

export type RemoveDefinitionDiagnosticCode = "unknown-definition" | "definition-in-use";

/** Needs every service in `state`, and no devices. */
export function removeDefinition(state: DesiredState, name: string): Result<Proposal> {
  if (!state.definitions.has(name))
    return refusal("unknown-definition", `there is no definition ${name}`, "tenure definition list");
  const users = [...state.services.values()]
    .filter(({ definition }) => definition.name === name)
    .map((each) => each.name);
  if (users.length > 0)
    return refusal(
      "definition-in-use",
      `definition ${name} is used by ${namesOf(users)}`,
      "remove these first: tenure service remove NAME",
    );
  const basis = basisOf(state, new Map(), { services: [], definitions: [name] });
  return mapOk(propose(state, new Map(), [], []), (empty) => ({
    ...empty,
    body: { ...empty.body, removedDefinitions: [name], basis },
  }));
}

function refusal(code: RemoveDefinitionDiagnosticCode, message: string, remedy: string): Result<never> {
  return failure([{ code, severity: "error", message, places: [], remedy }]);
}
