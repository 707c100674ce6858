/** Finds the revision that gave a service its document. A refresh, move or rename writes the service, but keeps that. */
import serialize from "canonicalize";
import type { FiledService } from "../../../../graph/access/origin-files-log.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { RevisionFacts } from "../../../../plan/documents/revision-facts.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { revisionFacts } from "../../../intent/history/revision-facts.ts";
import { type StoredDocument, hasFiledDocument } from "../../commits/filed-service.ts";
import { writtenOnRemove } from "../../../../services/instance-details.ts";

export interface DocumentDecision {
  readonly decision: RevisionFacts;
  /** The service before that revision. `unknown`: the history was pruned, so the document may be older. */
  readonly before: ServiceState | "none" | "unknown";
}

export async function documentDecision(history: GraphStore, service: ServiceState): Promise<DocumentDecision> {
  const first = (await history.prunedAt())?.revision ?? 0;
  let version = service;
  for (;;) {
    const decision = await revisionFacts(history, version.revision);
    if (version.revision <= first) return { decision, before: "unknown" };
    const before = await versionBefore(history, version);
    if (before === undefined) return { decision, before: "none" };
    const isNeutral = decision.kind === "decommission" || decision.kind === "rekey";
    if (!isNeutral && !hasSameDocument(before, version)) return { decision, before };
    version = before;
  }
}

/** The earlier version of the service that had the filed document. `devices` has their names by id. */
export async function filedVersion(
  history: GraphStore,
  service: ServiceState,
  filed: FiledService,
  devices: ReadonlyMap<string, string>,
): Promise<ServiceState | undefined> {
  const { before } = await documentDecision(history, service);
  if (typeof before !== "object") return undefined;
  return hasFiledDocument(before, filed, devices) ? before : filedVersion(history, before, filed, devices);
}

async function versionBefore(history: GraphStore, service: ServiceState): Promise<ServiceState | undefined> {
  const { name, revision } = service;
  if (revision <= 1) return undefined;
  const earlier = await history.service(name, { revision: revision - 1 });
  if (earlier !== undefined) return earlier;
  const { removed } = await namesChangedBy(history, revision);
  return removed.find((each) => hasSameDocument(each, service));
}

/** A rename is among both. Empty if the history was pruned. */
export async function namesChangedBy(
  history: GraphStore,
  revision: number,
): Promise<Record<"created" | "removed", readonly ServiceState[]>> {
  if (revision <= ((await history.prunedAt())?.revision ?? 1)) return { created: [], removed: [] };
  const before = await history.services({ revision: revision - 1 });
  const after = await history.services({ revision });
  return { created: without(after, before), removed: without(before, after) };
}

function without(services: readonly ServiceState[], others: readonly ServiceState[]): readonly ServiceState[] {
  const names = new Set(others.map(({ name }) => name));
  return services.filter(({ name }) => !names.has(name));
}

export function hasSameDocument(before: StoredDocument, after: StoredDocument): boolean {
  // An older release recorded no inputs.
  if (before.details?.inputs === undefined)
    return before.parameters === after.parameters && before.targets.join() === after.targets.join();
  return documentKey(before) === documentKey(after);
}

function documentKey({ definition, parameters, details }: StoredDocument): string | undefined {
  const { targets, pinned, description, team } = details?.inputs ?? {};
  const onRemove = writtenOnRemove(details?.inputs);
  const version = pinned && definition.version;
  const spellings = details?.spellings;
  return serialize({ name: definition.name, version, parameters, spellings, targets, description, team, onRemove });
}
