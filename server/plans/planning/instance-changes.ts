/** A plan's changes to service instances, for review. */
import { grouped } from "../../../model/grouped.ts";
import { namesOf } from "../../../services/compile/device-results.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";
import { redactParameters } from "../../../services/compile/secret-parameters.ts";
import type { ServerContext } from "../../server-context.ts";
import { secretParameters } from "./secret-parameters.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { PlainJson } from "../../../plan/documents/plain-json.ts";
import type { InstanceText, PlannedInstance } from "../../../plan/documents/plan-document.ts";
import type { RevisionBody, ServiceState } from "../../../services/desired-state.ts";
import { type InstanceContent, instanceDifferences } from "../../../services/ownership/instance-differences.ts";

/** `names` holds device names by id. An instance that is put unchanged is left out. */
export function instanceChanges(
  { services }: Pick<RevisionBody, "services">,
  present: ReadonlyMap<string, ServiceState>,
  names: ReadonlyMap<string, string>,
): readonly PlannedInstance[] {
  const textOf = ({ definition, parameters, targets }: InstanceContent): InstanceText => ({
    definition: `${definition.name} ${definition.version}`,
    parameters: JSON.parse(parameters) as PlainJson,
    targets: targets.map((id) => names.get(id) ?? id).sort(compareText),
  });
  return services
    .flatMap((write): readonly PlannedInstance[] => {
      const before = present.get(write.name);
      const was = before === undefined ? {} : { before: textOf(before) };
      if (write.kind === "remove") return [{ service: write.name, ...was }];
      if (before !== undefined && instanceDifferences(before, write).length === 0) return [];
      return [{ service: write.name, ...was, after: textOf(write), ...waitingOf(write, names) }];
    })
    .sort((a, b) => compareText(a.service, b.service));
}

function waitingOf(instance: InstanceContent, names: ReadonlyMap<string, string>): Pick<PlannedInstance, "waiting"> {
  const causes = grouped(
    waitingConditions(instance),
    ({ message, source, path, reason }) => `${message} (${reason} at ${source}, ${path})`,
  );
  const waiting = [...causes].map(
    ([cause, conditions]) =>
      `${namesOf(conditions.map(({ device }) => names.get(device) ?? device).sort(compareText))}: ${cause}`,
  );
  return waiting.length === 0 ? {} : { waiting };
}

/** `instanceChanges` without the parameters that hold secrets. */
export async function redactedInstanceChanges(
  context: ServerContext,
  body: Pick<RevisionBody, "services">,
  present: ReadonlyMap<string, ServiceState>,
  names: ReadonlyMap<string, string>,
): Promise<readonly PlannedInstance[]> {
  const secretsOf = secretParameters(context);
  const put = new Map(body.services.flatMap((write) => (write.kind === "put" ? [[write.name, write] as const] : [])));
  const changes: PlannedInstance[] = [];
  for (const { service, before, after, ...rest } of instanceChanges(body, present, names)) {
    const secrets = new Set([...(await secretsOf(present.get(service))), ...(await secretsOf(put.get(service)))]);
    const redact = (text: InstanceText): InstanceText => ({
      ...text,
      parameters: redactParameters(text.parameters, secrets),
    });
    changes.push({
      service,
      ...rest,
      ...(before && { before: redact(before) }),
      ...(after && { after: redact(after) }),
    });
  }
  return changes;
}
