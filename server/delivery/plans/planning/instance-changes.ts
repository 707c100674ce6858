/** A plan's changes to service instances, for review. */
import { grouped } from "../../../../model/grouped.ts";
import { namesOf } from "../../../../services/compile/device-results.ts";
import { waitingConditions } from "../../../../services/resources/conditions.ts";
import type { DeviceRecord } from "../../../../graph/journal/device-record.ts";
import { redactParameters } from "../../../../services/compile/secret-parameters.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { compareText } from "../../../../model/compare-text.ts";
import type { PlainJson } from "../../../../plan/documents/plain-json.ts";
import type { InstanceText, PlannedInstance } from "../../../../plan/documents/plan-document.ts";
import type { RevisionBody, ServiceState } from "../../../../services/desired-state.ts";
import { type InstanceContent, instanceDifferences } from "../../../../services/ownership/instance-differences.ts";
import { secretParameters } from "../../../../services/review/document-secrets.ts";
import { documentsOf } from "../../../../services/instance-details.ts";
import { changedAllocations, changedFields } from "../../../../services/review/instance-fields.ts";
import { secretTest, secretsKey } from "../../../intent/services/secret-test.ts";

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
  const renamed = new Set(services.map((write) => (write.kind === "put" ? write.renamedFrom : undefined)));
  return services
    .filter(({ name }) => !renamed.has(name))
    .flatMap((write): readonly PlannedInstance[] => {
      const renamedFrom = write.kind === "put" ? write.renamedFrom : undefined;
      const before = present.get(renamedFrom ?? write.name);
      const was = before === undefined ? {} : { before: textOf(before), ...(renamedFrom && { renamedFrom }) };
      const allocations = changedAllocations(before, write.kind === "put" ? write : undefined);
      const common = { service: write.name, ...was, ...(allocations.length > 0 && { allocations }) };
      if (write.kind === "remove") return [common];
      const fields = changedFields(before, write, (id) => names.get(id) ?? id);
      const isSame = before?.name === write.name && instanceDifferences(before, write).length === 0;
      if (isSame && fields.length + allocations.length === 0) return [];
      return [{ ...common, after: textOf(write), ...(fields.length > 0 && { fields }), ...waitingOf(write, names) }];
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
): Promise<readonly PlannedInstance[]> {
  if (body.services.length === 0) return [];
  const devices = new Map((await context.store.devices()).map((device) => [device.id, device]));
  const names = new Map([...devices].map(([id, { name }]) => [id, name]));
  const secretsOf = secretFinder(context, devices);
  const put = new Map(body.services.flatMap((write) => (write.kind === "put" ? [[write.name, write] as const] : [])));
  const changes: PlannedInstance[] = [];
  for (const { service, before, after, ...rest } of instanceChanges(body, present, names)) {
    const stored = present.get(rest.renamedFrom ?? service);
    const secrets = new Set([...(await secretsOf(stored)), ...(await secretsOf(put.get(service)))]);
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

/** Finds the names of the parameters from which an instance computes a secret on any of its targets. */
function secretFinder(
  context: ServerContext,
  devices: ReadonlyMap<string, DeviceRecord>,
): (instance: InstanceContent | undefined) => Promise<ReadonlySet<string>> {
  const known = new Map<string, ReadonlySet<string>>();
  return async (instance) => {
    if (instance === undefined) return new Set();
    const targets = instance.targets.flatMap((id) => devices.get(id) ?? []);
    const digests = documentsOf(instance).map(({ document }) => document);
    const key = JSON.stringify([digests, [...new Set(targets.map(secretsKey))]]);
    const read = async (digest: string): Promise<unknown> => JSON.parse(await context.read(digest)) as unknown;
    const names =
      known.get(key) ?? secretParameters(await Promise.all(digests.map(read)), await secretTest(context, targets));
    known.set(key, names);
    return names;
  };
}
