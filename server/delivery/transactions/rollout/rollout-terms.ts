import type { StorePlanRequest } from "../../../../contract/activities/plan.ts";
import { FailureType } from "../../../../contract/failure.ts";
import { readHeader } from "../../../base/stored/plan-document.ts";
import { appliedDevices } from "../../../base/stored/stored-plan.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesIn } from "../../../../model/device-selector.ts";
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import { matchingDevices, planRollout } from "../../../../plan/rollout/plan-rollout.ts";
import type { Rollout } from "../../../../plan/rollout/rollout.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { canariesOf, keptBatches } from "./kept-batches.ts";

/** The rollout for a plan's header. */
export async function rolloutTerms(
  store: GraphStore,
  { options: { rollout }, sections, follows }: StorePlanRequest,
): Promise<Pick<PlanHeader, "rollout">> {
  const written = writtenDevices(sections);
  if (rollout === undefined || written.size === 0) return {};
  const devices = (await store.devices()).filter(({ id }) => written.has(id));
  const names = devices.map(({ name }) => name);
  const earlier = await replacedHeader(store, follows);
  return { rollout: keptRollout(earlier, names) ?? planRollout(rollout, devices) };
}

/** Of the plan that Tenure makes again under its approvals. */
async function replacedHeader(
  store: GraphStore,
  follows: StorePlanRequest["follows"],
): Promise<PlanHeader | undefined> {
  const view = follows?.isAutomatic === true ? await store.plan(follows.plan) : undefined;
  return view && readHeader(store, view.plan.digest);
}

/** Undefined if a canary has left the change or another device has joined it: the approvals then do not carry over. */
function keptRollout(earlier: PlanHeader | undefined, names: readonly string[]): Rollout | undefined {
  if (earlier?.rollout === undefined) return undefined;
  const { rollout, unread = [] } = earlier;
  const known = new Set([...rollout.batches.flat(), ...unread]);
  const present = new Set(names);
  const isKept = names.every((name) => known.has(name)) && canariesOf(rollout).every((name) => present.has(name));
  return isKept ? { ...rollout, batches: keptBatches(rollout, names) } : undefined;
}

/** No device may take the place of an approved canary. After this failure, Tenure tries again and the approvals last. */
async function requireApprovedCanaries(store: GraphStore, { follows, unreachable }: StorePlanRequest): Promise<void> {
  const rollout = (await replacedHeader(store, follows))?.rollout;
  const canaries = new Set(rollout && canariesOf(rollout));
  for (const { device, message } of unreachable) {
    const name = (await store.device(device))?.name ?? device;
    if (canaries.has(name))
      throw new RefusedError(`canary ${name} could not be read: ${message}`, [], FailureType.unreachable);
  }
}

/** Each named canary must get the change. The header fixes the batches, so later labels do not matter. */
export async function refuseIdleCanary(store: GraphStore, request: StorePlanRequest): Promise<void> {
  const { sections, unreachable, follows } = request;
  const { rollout } = request.options;
  if (rollout !== undefined) await requireApprovedCanaries(store, request);
  const written = writtenDevices(sections);
  if (typeof rollout?.canary !== "object" || written.size === 0) return;
  const devices = await store.devices();
  const applied = follows?.kind === "refresh" ? await appliedEarlier(store, follows.plan) : new Set<string>();
  for (const word of rollout.canary.flatMap(namesIn)) {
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
  const index = await store.planIndex();
  const view = index.get(plan);
  const plans = view === undefined ? [] : [view, ...index.refreshed(view.plan)];
  const applied = await Promise.all(plans.map((each) => appliedDevices(store, each.plan.plan)));
  return new Set(applied.flatMap((devices) => [...devices]));
}
