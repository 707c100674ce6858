/** The causes and service lines that a proposal contributes to one device's plan section. */
import type { ProposalDocument } from "../../contract/documents.ts";
import type { Schema } from "../../model/schema.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import { type Attribution, causeText } from "../../plan/attribute.ts";
import type { SectionService } from "../../plan/documents/plan-document.ts";
import type { OperationCause } from "../../plan/operation.ts";
import type { DeviceWish } from "../../services/ownership/device-wish.ts";
import { causeOf, serviceLines } from "../../services/review/service-lines.ts";
import { MANUAL_EDIT } from "../../services/desired-state.ts";

/** Needs a proposal with the explanations of this device only. */
export function attributions(
  schema: Schema,
  proposal: ProposalDocument | undefined,
  { stated = [], clear = [] }: Pick<DeviceWish, "stated" | "clear">,
): readonly Attribution[] {
  const effects = new Map(proposal?.services.map((service) => [service.name, service.effect]));
  const cleared = new Set(clear);
  const at = (text: string, rest: Omit<Attribution, "path">): Attribution | [] => {
    const parsed = parseCanonicalPath(schema, text);
    return parsed.kind === "ok" ? { path: parsed.value.path, ...rest } : [];
  };
  const explained = (proposal?.explanations ?? []).flatMap((explanation) => {
    const cause = causeOf(explanation, effects);
    return cause === undefined ? [] : at(explanation.path, { cause });
  });
  const unchanged = stated.flatMap(({ service, paths, repair }) => {
    const cause: OperationCause = { kind: "service-put", service, ...(repair && { repair: "drift" }) };
    return paths.flatMap((path) => at(path, { cause, nodeOnly: !cleared.has(path) }));
  });
  return [...explained, ...unchanged];
}

/** Of what a change brings along without an explanation of its own: a node that waited for a condition which is true from now on. */
export function causeOfAll(proposal: ProposalDocument, known: readonly Attribution[]): OperationCause {
  if (proposal.to !== undefined) return { kind: "rollback", revision: proposal.to };
  if (proposal.kind === "edit") return { kind: "edit" };
  // Only a change of desired state can change a condition in it.
  const changes = known.filter(({ cause }) => cause.kind !== "service-put" || cause.repair !== "drift");
  const [only, other] = new Map(changes.map(({ cause }) => [causeText(cause), cause])).values();
  return only !== undefined && other === undefined ? only : { kind: "implied" };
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
