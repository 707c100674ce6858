import { type Result, failure, ok } from "../../model/diagnostic.ts";
import { withoutPauses } from "../../model/steps.ts";
import { namesOf } from "../compile/device-results.ts";
import type { DesiredState } from "../desired-state.ts";
import { documentKind, documentLabel, ownName } from "../../plan/review/services/document-label.ts";
import { documentUses, userNames } from "../review/document-users.ts";
import { type Proposal, proposalOf } from "./propose.ts";

export type RemoveDefinitionDiagnosticCode = "unknown-definition" | "definition-in-use";

/** Needs every service in `state`, and no devices. `nesting` names the stored definitions that nest it. */
export function removeDefinition(state: DesiredState, name: string, nesting: readonly string[]): Result<Proposal> {
  const label = documentLabel(name);
  if (!state.definitions.has(name))
    return refusal("unknown-definition", `there is no ${label}`, "tenure definition list");
  const kind = documentKind(name);
  const services = [...state.services.values()];
  const holders = services.filter(({ details }) => details?.allocations?.some(({ pool }) => pool === ownName(name)));
  if (kind === "pool" && holders.length > 0)
    return refusal(
      "definition-in-use",
      `values of ${label} are held by ${namesOf(holders.map((each) => each.name))}`,
      `remove these services first; tenure pool show ${ownName(name)} lists the values`,
    );
  const users = userNames(documentUses(services).get(name) ?? []);
  if (kind === "definition" && users.length > 0)
    return refusal(
      "definition-in-use",
      `${label} is used by ${namesOf(users)}`,
      "remove these first: tenure service remove NAME",
    );
  if (nesting.length > 0)
    return refusal(
      "definition-in-use",
      `${label} is nested in definition ${namesOf(nesting)}`,
      "remove it from their `definitions`, or remove these first: tenure definition remove NAME",
    );
  const writes = { services: [], definitions: [], removedDefinitions: [name], statuses: [] };
  return ok(withoutPauses(proposalOf(state, { drafts: new Map(), explanations: [], requests: new Map(), writes })));
}

function refusal(code: RemoveDefinitionDiagnosticCode, message: string, remedy: string): Result<never> {
  return failure([{ code, severity: "error", message, places: [], remedy }]);
}
