import type { ProposalFinding } from "../../contract/documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { isSelector, selectDevices } from "../../model/device-selector.ts";
import { formatPlace } from "../../model/diagnostic.ts";
import type { PreparedInstance } from "../../services/compile/prepare-instances.ts";
import { writtenTargets } from "../../services/nested/nested-targets.ts";
import { definitionsIn } from "../../services/nested/parts.ts";

/** A selector of a nested definition that matches nothing in the whole inventory may be misspelt. Each is reported once. */
export function selectorWarnings(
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
