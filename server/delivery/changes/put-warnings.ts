/** The warnings about a put's instances that its plan shows. */
import type { ProposalFinding } from "../../../contract/documents.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import { isSelector, selectDevices } from "../../../model/device-selector.ts";
import { formatPlace } from "../../../model/diagnostic.ts";
import { emptyInstanceWarning } from "../../../services/compile/empty-instance.ts";
import type { PreparedInstance } from "../../../services/compile/prepare-instances.ts";
import type { DesiredState } from "../../../services/desired-state.ts";
import { writtenTargets } from "../../../services/nested/nested-targets.ts";
import { definitionsIn } from "../../../services/nested/parts.ts";
import type { PutInstance } from "../../../services/ownership/propose.ts";
import type { CompiledPut } from "../../../services/put/compile-changes.ts";
import { waitingConditions } from "../../../services/resources/conditions.ts";

export function putWarnings(
  { choice, state, outputs, retried }: CompiledPut,
  records: readonly DeviceRecord[],
): readonly ProposalFinding[] {
  const prepared = choice.compiled.map((each) => each.prepared);
  return [
    ...waitingWarnings(state, [...outputs, ...retried]),
    ...emptyWarnings(state, outputs),
    ...selectorWarnings(prepared, records),
  ];
}

function waitingWarnings(state: DesiredState, changes: readonly PutInstance[]): readonly ProposalFinding[] {
  return changes.flatMap((change) =>
    waitingConditions(change).map(({ device, path, reason, message, source }) => ({
      device,
      name: state.devices.get(device)?.name ?? device,
      path,
      code: reason,
      severity: "warning",
      message: `${source}: ${message}. Service ${change.name} changes nothing on this device until it is`,
    })),
  );
}

function emptyWarnings({ devices }: DesiredState, puts: readonly PutInstance[]): readonly ProposalFinding[] {
  return puts.flatMap((put) => {
    const warning = emptyInstanceWarning(put);
    const [device] = put.yields.keys();
    if (warning === undefined || device === undefined) return [];
    return [{ ...warning, severity: "warning", device, name: devices.get(device)?.name ?? device, path: "/" }];
  });
}

/** A selector of a nested definition that matches nothing in the whole inventory may be misspelt. Each is reported once. */
function selectorWarnings(
  prepared: readonly PreparedInstance[],
  records: readonly DeviceRecord[],
): readonly ProposalFinding[] {
  const warnings: ProposalFinding[] = [];
  const seen = new Set<string>();
  for (const root of prepared) {
    for (const { definition, document } of definitionsIn(root)) {
      if (definition.nested === undefined || seen.has(document)) continue;
      seen.add(document);
      const record = records.find(({ name }) => name === root.instance.targets[0]?.name);
      for (const rule of definition.nested) {
        const targets = writtenTargets(rule.targets);
        for (const { name, position } of targets.kind === "ok" ? targets.value : []) {
          const selected = isSelector(name) ? selectDevices(name, records) : undefined;
          const problem = selected?.kind === "error" ? selected.diagnostics[0] : undefined;
          if (problem === undefined || record === undefined) continue;
          const where = `${formatPlace({ kind: "source", position })}: targets of nested definition ${rule.definition.name}`;
          const message = `${where}: ${problem.message}; expected ${problem.expected ?? "another selector"}`;
          warnings.push({
            device: record.id,
            name: record.name,
            path: "/",
            code: problem.code,
            severity: "warning",
            message,
          });
        }
      }
    }
  }
  return warnings;
}
