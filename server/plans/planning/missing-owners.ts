/** Names the services that own what a device lacks. Drift plans have no proposal that would name them. */
import type { OwnersDocument } from "../../../contract/documents.ts";
import { appendTo } from "../../../model/grouped.ts";
import { type Operation, operationPath } from "../../../plan/operation.ts";
import type { DesiredDevice } from "../../../services/desired-state.ts";
import { SortedPaths } from "../../../services/ownership/sorted-paths.ts";

/** Undefined if no service owns any node of the device. */
export function ownersOf({ links }: DesiredDevice): OwnersDocument | undefined {
  const owners = new Map<string, string[]>();
  for (const { relation, path, service } of links) if (relation === "owns") appendTo(owners, path, service);
  if (owners.size === 0) return undefined;
  const sorted = [...owners].map(([path, services]) => [path, services.sort()] as const);
  return { format: "tenure-owners/1", owners: Object.fromEntries(sorted) };
}

/** Adds the owners of the nodes that each operation restores to its `drift` and `recorded` causes. */
export function withOwners(operations: readonly Operation[], document: OwnersDocument): readonly Operation[] {
  const owners = new Map(Object.entries(document.owners));
  const paths = SortedPaths.of(owners);
  return operations.map((operation) => {
    const path = operationPath(operation);
    const services = [...new Set([path, ...paths.below(path)].flatMap((each) => owners.get(each) ?? []))].sort();
    if (services.length === 0) return operation;
    const causes = operation.causes.map((cause) =>
      cause.kind === "drift" || cause.kind === "recorded" ? { ...cause, services } : cause,
    );
    return { ...operation, causes };
  });
}
