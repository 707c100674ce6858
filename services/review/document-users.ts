/** The instances that were compiled from a stored document, directly or not. */
import { appendTo } from "../../model/grouped.ts";
import type { ServiceState } from "../desired-state.ts";
import { type UsedDocument, documentsOf } from "../instance-details.ts";

export type User = Pick<ServiceState, "name" | "definition" | "targets" | "details">;

export interface DocumentUse extends UsedDocument {
  readonly service: User;
}

/** By the name that the document is stored under. */
export function documentUses(services: Iterable<User>): ReadonlyMap<string, readonly DocumentUse[]> {
  const uses = new Map<string, DocumentUse[]>();
  for (const service of services) {
    const definition = { ...service.definition, ...(service.details?.inputs?.pinned && { pinned: true as const }) };
    for (const used of documentsOf({ ...service, definition })) appendTo(uses, used.name, { ...used, service });
  }
  return uses;
}

/** Sorted, each once. */
export function userNames(uses: readonly DocumentUse[]): readonly string[] {
  return [...new Set(uses.map(({ service }) => service.name))].sort();
}
