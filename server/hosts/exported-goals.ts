/**
 * Goal files that hosts may fetch, as a condition each: journalled when another one is exported, kept by snapshots, prunes and backups with the
 * document that it names, and of no revision.
 */
import { compareText } from "../../model/compare-text.ts";
import type { ConditionView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";

export interface ExportedGoal {
  readonly host: string;
  /** Of the goal file's bytes. */
  readonly digest: string;
  /** Which plan exported it, in words. */
  readonly message: string;
  readonly since: string;
}

/** Type of the condition. */
const EXPORTED = "Exported";

/** In the order of their names. */
export async function exportedGoals(store: Pick<GraphStore, "conditions">): Promise<readonly ExportedGoal[]> {
  return (await store.conditions())
    .flatMap((condition) => exportedBy(condition) ?? [])
    .sort((a, b) => compareText(a.host, b.host));
}

export async function exportedGoal(
  store: Pick<GraphStore, "condition">,
  host: string,
): Promise<ExportedGoal | undefined> {
  const condition = await store.condition({ kind: "host", name: host }, EXPORTED);
  return condition === undefined ? undefined : exportedBy(condition);
}

/** Durable when it returns; the same export twice is one. Needs: the lock `host/NAME`, and the goal file stored. */
export async function recordExport(
  store: Pick<GraphStore, "recordCondition">,
  { host, digest, plan }: { readonly host: string; readonly digest: string; readonly plan: string },
): Promise<void> {
  await store.recordCondition({
    subject: { kind: "host", name: host },
    type: EXPORTED,
    ...{ status: "true", reason: "Approved", message: `exported by plan ${plan}` },
    ...{ path: undefined, revision: undefined, observation: digest },
  });
}

function exportedBy({ subject, type, observation, message, time }: ConditionView): ExportedGoal | undefined {
  if (subject.kind !== "host" || type !== EXPORTED || observation === undefined) return undefined;
  return { host: subject.name, digest: observation, message, since: time };
}
