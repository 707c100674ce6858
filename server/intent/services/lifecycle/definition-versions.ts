/** Finds a version of a definition wherever the store still has it. */
import type { GraphStore } from "../../../../graph/store.ts";
import type { DefinitionWrite } from "../../../../services/desired-state.ts";

/** The newest document of each version: from history, else from the instances that use it. */
export async function definitionVersions(
  store: GraphStore,
  name: string,
): Promise<ReadonlyMap<string, DefinitionWrite>> {
  const byRevision = (a: { revision: number }, b: { revision: number }): number => a.revision - b.revision;
  const used = [...(await store.services())]
    .sort(byRevision)
    .flatMap(({ definition, details }) => [...(details?.documents ?? []), definition]);
  const all = [...used, ...(await store.definitionHistory(name)), ...(await store.definitions())];
  return new Map(all.filter((each) => each.name === name).map((each) => [each.version, each]));
}
