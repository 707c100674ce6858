import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import { appliedDevices } from "../../plans/stored-plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import { matchingDevices, planRollout } from "../../../plan/rollout/plan-rollout.ts";
import { RefusedError } from "../../refused-error.ts";

/** The rollout for a plan's header. */
export async function rolloutTerms(
  store: GraphStore,
  { options: { rollout }, sections }: StorePlanRequest,
): Promise<Pick<PlanHeader, "rollout">> {
  const written = writtenDevices(sections);
  if (rollout === undefined || written.size === 0) return {};
  const devices = (await store.devices()).filter(({ id }) => written.has(id));
  return { rollout: planRollout(rollout, devices) };
}

/** Each named canary must get the change. The header fixes the batches, so later labels do not matter. */
export async function refuseIdleCanary(
  store: GraphStore,
  { options: { rollout }, sections, unreachable, follows }: StorePlanRequest,
): Promise<void> {
  const written = writtenDevices(sections);
  if (typeof rollout?.canary !== "object" || written.size === 0) return;
  const devices = await store.devices();
  const applied = follows?.kind === "refresh" ? await appliedEarlier(store, follows.plan) : new Set<string>();
  for (const word of rollout.canary) {
    const ids = matchingDevices(word, devices).map(({ id }) => id);
    if (ids.some((id) => written.has(id) || applied.has(id))) continue;
    const unread = unreachable.find(({ device }) => ids.includes(device));
    const problem = unread === undefined ? "has no changes in this plan" : `could not be read: ${unread.message}`;
    throw new RefusedError(`canary ${word} ${problem}. No plan was created. Choose another device with --canary`, []);
  }
}

function writtenDevices(sections: StorePlanRequest["sections"]): ReadonlySet<string> {
  return new Set(sections.filter(({ operations }) => operations > 0).map(({ device }) => device));
}

/** The devices that got the change from this plan or from one that it refreshed. */
async function appliedEarlier(store: GraphStore, plan: string): Promise<ReadonlySet<string>> {
  const { follows, followsAs } = (await store.plan(plan))?.plan ?? {};
  const earlier = follows !== undefined && followsAs === "refresh" ? await appliedEarlier(store, follows) : [];
  return new Set([...earlier, ...(await appliedDevices(store, plan))]);
}
