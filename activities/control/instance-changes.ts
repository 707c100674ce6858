/** What a plan makes of service instances, as its reviewer reads it. */
import { compareText } from "../../model/compare-text.ts";
import type { PlainJson } from "../../plan/documents/plain-json.ts";
import type { InstanceText, PlannedInstance } from "../../plan/documents/plan-document.ts";
import type { RevisionBody, ServiceState } from "../../services/desired-state.ts";
import { type InstanceContent, instanceDifferences } from "../../services/instance-differences.ts";

/** `present` are the instances as they stand, `names` the names of devices by id. One that is put as it stands is not among the changes. */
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
      return [{ service: write.name, ...was, after: textOf(write) }];
    })
    .sort((a, b) => compareText(a.service, b.service));
}
