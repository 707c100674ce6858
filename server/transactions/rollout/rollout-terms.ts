import type { StorePlanRequest } from "../../../contract/activities/plan.ts";
import { appliedDevices } from "../../plans/stored-plan.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import { matchingDevices, planRollout } from "../../../plan/rollout/plan-rollout.ts";
import { RefusedError } from "../../refused-error.ts";

/** The rollout for a plan's header. Refused if a named canary would not get the change. */
export async function rolloutTerms(
  store: GraphStore,
  { options: { rollout }, sections, unreachable, follows }: StorePlanRequest,
): Promise<Pick<PlanHeader, "rollout">> {
  const written = new Set(sections.filter(({ operations }) => operations > 0).map(({ device }) => device));
  if (rollout === undefined || written.size === 0) return {};
  const devices = await store.devices();
  const applied = follows?.kind === "refresh" ? await appliedEarlier(store, follows.plan) : new Set<string>();
  for (const word of typeof rollout.canary === "object" ? rollout.canary : []) {
    const ids = matchingDevices(word, devices).map(({ id }) => id);
    if (ids.some((id) => written.has(id) || applied.has(id))) continue;
    const unread = unreachable.find(({ device }) => ids.includes(device));
    const problem = unread === undefined ? "has no changes in this plan" : `could not be read: ${unread.message}`;
    throw new RefusedError(`canary ${word} ${problem}. No plan was created. Choose another device with --canary`, []);
  }
  return {
    rollout: planRollout(
      rollout,
      devices.filter(({ id }) => written.has(id)),
    ),
  };
}

/** The devices that got the change from this plan or from one that it refreshed. */
async function appliedEarlier(store: GraphStore, plan: string): Promise<ReadonlySet<string>> {
  const { follows, followsAs } = (await store.plan(plan))?.plan ?? {};
  const earlier = follows !== undefined && followsAs === "refresh" ? await appliedEarlier(store, follows) : [];
  return new Set([...earlier, ...(await appliedDevices(store, plan))]);
}
