/** The causes and service lines that a proposal contributes to one device's plan section. */
import type { ProposalDocument } from "../../contract/documents.ts";
import type { Schema } from "../../model/schema.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import type { Attribution } from "../../plan/attribute.ts";
import type { SectionService } from "../../plan/documents/plan-document.ts";
import type { Finding } from "../../plan/finding.ts";
import type { OperationCause } from "../../plan/operation.ts";
import type { Explanation } from "../../services/ownership/explanation.ts";
import { serviceLines } from "./service-lines.ts";
import { MANUAL_EDIT } from "../../services/desired-state.ts";

export function attributions(
  schema: Schema,
  proposal: ProposalDocument | undefined,
  device: string,
): readonly Attribution[] {
  if (proposal === undefined) return [];
  const effects = new Map(proposal.services.map((service) => [service.name, service.effect]));
  return proposal.explanations.flatMap((explanation): readonly Attribution[] => {
    const cause = explanation.device === device ? causeOf(explanation, effects) : undefined;
    if (cause === undefined) return [];
    const parsed = parseCanonicalPath(schema, explanation.path);
    return parsed.kind === "ok" ? [{ path: parsed.value.path, cause }] : [];
  });
}

/** Of what a change brings along without an explanation of its own: a node that waited for a condition which is true from now on. */
export function causeOfAll(proposal: ProposalDocument | undefined): OperationCause | undefined {
  if (proposal?.to !== undefined) return { kind: "rollback", revision: proposal.to };
  if (proposal?.kind === "edit") return { kind: "edit" };
  const service = proposal?.services[0];
  return service && { kind: service.effect === "put" ? "service-put" : "service-remove", service: service.name };
}

/** Undefined where the explanation is of something that stays, or of ownership alone. */
function causeOf(
  explanation: Explanation,
  effects: ReadonlyMap<string, "put" | "removed">,
): OperationCause | undefined {
  switch (explanation.kind) {
    case "kept":
    case "taken":
    case "missing":
    case "relinked":
    case "left-alone":
      return undefined;
    case "restored":
    case "undone":
      return { kind: "rollback", revision: explanation.revision };
    case "set":
    case "created":
    case "overrides":
    case "removed":
    case "swept":
    case "placed":
    case "case-ended":
      if (explanation.service === MANUAL_EDIT) return { kind: "edit" };
      return effects.get(explanation.service) === "removed"
        ? { kind: "service-remove", service: explanation.service }
        : { kind: "service-put", service: explanation.service };
  }
}

export function servicesOf(proposal: ProposalDocument, device: string): readonly SectionService[] {
  const own = proposal.services.map((service) => ({
    service: service.name,
    effect: service.effect,
    lines: serviceLines(
      proposal.explanations.filter(
        (each) => each.device === device && "service" in each && each.service === service.name,
      ),
    ),
  }));
  const named = new Set(own.map((each) => each.service));
  const byEdit = proposal.explanations
    .filter((each) => each.kind === "overrides")
    .filter((each) => each.device === device && each.service === MANUAL_EDIT);
  const affected = proposal.statuses
    .filter((each) => !named.has(each.service))
    .map((each) => ({
      service: each.service,
      effect: "affected" as const,
      lines: serviceLines(byEdit.filter((one) => one.overridden === each.service)),
    }));
  return [...own, ...affected];
}

export function secretLiterals(proposal: ProposalDocument | undefined, device: string): readonly Finding[] {
  return (proposal?.findings ?? [])
    .filter((each) => each.device === device && each.code === "rule-secret-literal")
    .map(({ path, message }) => ({ kind: "secret-literal", path, message }));
}
