/** The instances that were compiled from a stored document, directly or not. */
import { appendTo } from "../../model/grouped.ts";
import type { ServiceState } from "../desired-state.ts";
import type { UsedDocument } from "../instance-details.ts";

export type User = Pick<ServiceState, "name" | "definition" | "targets" | "details">;

export interface DocumentUse extends UsedDocument {
  readonly service: User;
}

/** The instance's own definition comes first. */
export function documentsOf({ definition, details }: Omit<User, "name">): readonly UsedDocument[] {
  return [{ ...definition, ...(details?.inputs?.pinned && { pinned: true }) }, ...(details?.documents ?? [])];
}

/** By the name that the document is stored under. */
export function documentUses(services: Iterable<User>): ReadonlyMap<string, readonly DocumentUse[]> {
  const uses = new Map<string, DocumentUse[]>();
  for (const service of services)
    for (const used of documentsOf(service)) appendTo(uses, used.name, { ...used, service });
  return uses;
}

/** Sorted, each once. */
export function userNames(uses: readonly DocumentUse[]): readonly string[] {
  return [...new Set(uses.map(({ service }) => service.name))].sort();
}
