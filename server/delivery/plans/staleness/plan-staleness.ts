/** `staleBecause`: the staleness rules applied to stored data. No device is contacted, so preflight may find more. */
import { renderGoal } from "../../../../codec/device-goal.ts";
import { canonicalJson, digestOf } from "../../../../graph/canonical-json.ts";
import { treeOfContent } from "../../../../graph/documents/content-trees.ts";
import { readObservation } from "../../../../graph/documents/typed-documents.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { PlanHeader, PlanSection } from "../../../../plan/documents/plan-document.ts";
import { readKnowledge } from "../../../../graph/documents/device-knowledge.ts";
import { IN_SYNC } from "../../../inventory/devices/device-views.ts";
import type { RequestContext } from "../../../inventory/request-context.ts";
import { loadSectionBase } from "../../../inventory/transactions/section-base.ts";
import { readHeader, readSection, sectionFacts } from "../../../base/stored/plan-document.ts";
import { type GoalContext, desiredTree } from "./changed-goals.ts";
import { staleReasons } from "./device-changes.ts";
import { type Reasons, staleCauses } from "./stale-rules.ts";
import type { CacheContext, CacheKind } from "../../../base/caches.ts";
import { appliedMeanwhile, changedDeviceReason } from "./stale-summary.ts";
import { type Reason, deviceReason } from "../../../../plan/review/reason.ts";
import { type ConditionView, isFoundAfter } from "../../../../graph/reads/condition-reads.ts";
import { openedAt } from "../../../../graph/plans/plan-view.ts";
import { PlanState } from "../../../../contract/plan-state.ts";
import { changedSteps } from "../../procedures/procedure-staleness.ts";
import { voidBecause } from "../guards.ts";
import { planFootprint } from "../plan-footprint.ts";
import { termsOf } from "../../../base/stored/stored-procedure.ts";

const MAX_REASONS = 3;

/** Clients poll, and these results take whole configurations to compute. A key names every input. */
const CAUSES: CacheKind<readonly Reason[]> = { name: "stale-causes", bytes: ({ length }) => 500 * length };

function cached({ caches }: CacheContext, key: readonly unknown[], compute: () => Reasons): Reasons {
  return caches.load(CAUSES, JSON.stringify(key), async () => (await compute()).slice(0, MAX_REASONS));
}

/** The first few reasons, at most one for a device. */
export async function knownStaleness(server: RequestContext, view: PlanView): Promise<readonly Reason[]> {
  const { plan, digest, body } = view.plan;
  const { store, schemas } = server;
  const context: GoalContext = {
    ...server,
    // Unlike planning, reading a plan stores no goal.
    desiredGoal: async (desired) => digestOf(renderGoal(desiredTree(await schemas.get(desired.moduleSet), desired))),
  };
  if (view.plan.isProcedure) return procedureStaleness(server, view);
  const header = await readHeader(store, digest);
  const sections: { device: string; section: string }[] = [];
  for (const section of Object.values(header.sections))
    sections.push({ device: (await sectionFacts(context, section)).device, section });
  const causes = staleCauses(context, {
    view,
    sections,
    body,
    checkRead: (section) => lastReadChanges(context, { view, header, section }),
    reuse: async (id, compute, otherInputs) => {
      const revision = await (id === undefined
        ? store.currentRevision()
        : store.newestRevision({ kind: "device", id }));
      return cached(context, [plan, digest, id, revision, otherInputs], compute);
    },
  });
  const reasons: Reason[] = [];
  let previous: string | undefined;
  for await (const cause of causes) {
    if (cause.device !== undefined && cause.device === previous) continue;
    previous = cause.device;
    reasons.push(cause.reason);
    if (reasons.length === MAX_REASONS) break;
  }
  return reasons;
}

/** The precheck of a stale procedure has recorded its reasons. */
async function procedureStaleness(context: RequestContext, view: PlanView): Reasons {
  if (view.state === PlanState.stale) return [];
  const { store } = context;
  const { plan, digest } = view.plan;
  const [anyDevice] = (await planFootprint(context, view.plan)).devices;
  const voided = await voidBecause(context, { opened: openedAt(view), body: undefined, anyDevice });
  const key = [plan, digest, await store.currentRevision()];
  const reasons =
    voided.length > 0
      ? voided
      : await cached(context, key, async () => changedSteps(context, await termsOf(context.store, view.plan)));
  return reasons.map((reason) => ({ remedy: `tenure plan refresh ${plan}`, ...reason }));
}

interface PlannedDevice {
  readonly view: PlanView;
  readonly header: PlanHeader;
  readonly section: string;
}

async function lastReadChanges(context: GoalContext, planned: PlannedDevice): Reasons {
  const { store } = context;
  const { view, section } = planned;
  const { device, name, moduleSet } = await sectionFacts(context, section);
  if ((await store.device(device))?.moduleSet !== moduleSet)
    return [deviceReason("modules-changed", name, `the YANG modules of ${name} changed`)];
  const subject = { kind: "device", id: device } as const;
  const sync = await store.condition(subject, IN_SYNC);
  if (sync?.observation === undefined || !isFoundAfter(sync, openedAt(view))) return [];
  const { observation } = sync;
  return cached(context, [view.plan.plan, section, observation, await store.newestRevision(subject)], async () => {
    const [reason] = await reasonsInRead(context, planned, observation);
    if (reason === undefined) return [];
    if (reason.code === "running-changed") return [await changedBy(store, view, { device, name }, sync)];
    return [deviceReason(reason.code, name, `${name}: ${reason.message}`)];
  });
}

async function reasonsInRead(
  { store, read, schemaOf }: GoalContext,
  planned: PlannedDevice,
  observation: string,
): Reasons {
  const section = await readSection(store, planned.section);
  const then = await readObservation(read, section.observation);
  const now = await readObservation(read, observation);
  if (then.content === now.content || now.knowledge === undefined || then.moduleSet !== now.moduleSet) return [];
  const base = await loadSectionBase(read, await schemaOf(section.moduleSet), section);
  // Another profile may read the same configuration differently.
  if (canonicalJson(base.profile) !== canonicalJson((await readKnowledge(read, now.knowledge)).profile)) return [];
  const tree = treeOfContent(base.schema, await read(now.content));
  const unrelated = planned.header.allowUnrelated ? "allow" : "refuse";
  return staleReasons({ base, device: section, tree, basicMode: now.basicMode, unrelated });
}

async function changedBy(
  store: GraphStore,
  view: PlanView,
  { device, name }: Pick<PlanSection, "device" | "name">,
  sync: ConditionView,
): Promise<Reason> {
  const applied = await appliedMeanwhile(store, view);
  const plans = applied.filter(({ devices }) => devices.includes(device)).map(({ plan }) => plan);
  // A plan may have ended between this one's read and its creation.
  if (plans.length === 0 && sync.status === "true")
    return deviceReason("running-changed", name, `the running configuration of ${name} changed since it was read`);
  return changedDeviceReason(name, plans);
}
