/** The goal file that a host may fetch. It is stored as a condition, so it belongs to no revision and survives pruning. */
import { compareText } from "../../../model/compare-text.ts";
import type { ConditionView } from "../../../graph/reads.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { HostView } from "../../../contract/api/hosts/views.ts";
import { notFound } from "../../base/request-error.ts";

const EXPORTED = "Exported";

export async function exportedGoals(store: Pick<GraphStore, "conditions">): Promise<readonly HostView[]> {
  return (await store.conditions())
    .flatMap((condition) => exportedBy(condition) ?? [])
    .sort((a, b) => compareText(a.host, b.host));
}

export async function exportedGoal(store: Pick<GraphStore, "condition">, host: string): Promise<HostView | undefined> {
  const condition = await store.condition({ kind: "host", name: host }, EXPORTED);
  return condition === undefined ? undefined : exportedBy(condition);
}

export async function exportedGoalText(store: GraphStore, host: string): Promise<string> {
  const exported = await exportedGoal(store, host);
  if (exported !== undefined) return store.documents.getText(exported.digest);
  throw notFound("unknown-host", `no goal file of host ${host} was exported`, "tenure site list");
}

/** Idempotent. The caller holds the lock `host/NAME` and has stored the goal file. */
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

function exportedBy({ subject, type, observation, message, time }: ConditionView): HostView | undefined {
  if (subject.kind !== "host" || type !== EXPORTED || observation === undefined) return undefined;
  return { host: subject.name, digest: observation, message, since: time };
}
