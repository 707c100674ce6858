/** Names the plan or run that a waiting workflow is queued behind. */
import { unscoped } from "../../../contract/temporal/temporal-scope.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";

export function planLockWait(store: GraphStore, plan: string): Promise<string | undefined> {
  return lockWait(store, `plan ${plan}`);
}

/** `who` is the id of a run. Undefined unless it is waiting for a lock. */
export async function lockWait(store: GraphStore, who: string): Promise<string | undefined> {
  const { holders, waiters } = store.locks.list();
  const queue = [...holders, ...waiters].map(({ request }) => ({
    owner: ownerOf(unscoped(request.workflowId)),
    keys: request.keys,
  }));
  const wanted = new Set(queue.slice(holders.length).flatMap(({ owner, keys }) => (owner === who ? keys : [])));
  const ahead = queue.find(({ owner, keys }) => owner !== who && keys.some((key) => wanted.has(key)));
  if (ahead === undefined) return undefined;
  const names = await deviceNames(store);
  const locked = ahead.keys.filter((key) => wanted.has(key)).map((key) => names.get(key.replace("device/", "")) ?? key);
  return `${ahead.owner} (lock on ${namesText(locked)})`;
}

/** The workflows of a plan, its transactions and their recovery all have the plan's id as their second segment. */
function ownerOf(workflow: string): string {
  const plan = /^(?:plan|apply|recover|rollout)\/([^/]+)/u.exec(workflow)?.[1];
  return plan === undefined ? workflow.replace(/^read\//u, "") : `plan ${plan}`;
}
