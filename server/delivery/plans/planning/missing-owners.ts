/** Names the services that own nodes of a device, where no proposal names them. */
import type { OwnersDocument } from "../../../../contract/documents.ts";
import { appendTo } from "../../../../model/grouped.ts";
import { type Operation, operationPath } from "../../../../plan/operation.ts";
import type { DesiredDevice, DeviceWrites, LinkKey } from "../../../../services/desired-state.ts";
import { SortedPaths } from "../../../../services/ownership/sorted-paths.ts";

/** Undefined if no service owns any node of the device. */
export function ownersOf({ links }: DesiredDevice): OwnersDocument | undefined {
  return documentOf(links.filter(({ relation }) => relation === "owns"));
}

/**
 * The services that own or depend on each node after a change, so that its plan can name those that still use what it
 * deletes. A resource only depends on some of the nodes that it adopted.
 */
export function servicesAfter(
  { links }: DesiredDevice,
  { putLinks, removeLinks }: Pick<DeviceWrites, "putLinks" | "removeLinks">,
): OwnersDocument | undefined {
  const keyOf = ({ service, relation, path }: LinkKey): string => `${service} ${relation} ${path}`;
  const ended = new Set([...removeLinks, ...putLinks].map(keyOf));
  return documentOf([...links.filter((link) => !ended.has(keyOf(link))), ...putLinks].filter((link) => !link.absent));
}

function documentOf(links: readonly LinkKey[]): OwnersDocument | undefined {
  const owners = new Map<string, string[]>();
  for (const { path, service } of links) appendTo(owners, path, service);
  if (owners.size === 0) return undefined;
  const sorted = [...owners].map(([path, services]) => [path, services.sort()] as const);
  return { format: "tenure-owners/1", owners: Object.fromEntries(sorted) };
}

/** Gives the sorted services that the document has at or below a path. */
export function ownerLookup(document: OwnersDocument): (path: string) => readonly string[] {
  let owners: ReadonlyMap<string, readonly string[]> | undefined;
  return (path) => {
    const all = (owners ??= new Map(Object.entries(document.owners)));
    return [...new Set([path, ...SortedPaths.of(all).below(path)].flatMap((each) => all.get(each) ?? []))].sort();
  };
}

/** Adds the owners of the nodes that each operation restores to its `drift` and `recorded` causes. */
export function withOwners(operations: readonly Operation[], document: OwnersDocument): readonly Operation[] {
  const ownersIn = ownerLookup(document);
  return operations.map((operation) => {
    const services = ownersIn(operationPath(operation));
    if (services.length === 0) return operation;
    const causes = operation.causes.map((cause) =>
      cause.kind === "drift" || cause.kind === "recorded" ? { ...cause, services } : cause,
    );
    return { ...operation, causes };
  });
}
