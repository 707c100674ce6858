/** What the server already knows that would make a plan stale. No device is contacted; preflight has the last word. */
import { LRUCache } from "lru-cache";
import { treeFromItems } from "../../../codec/items.ts";
import { renderGoal } from "../../../goal/device-goal.ts";
import { canonicalJson, digestOf } from "../../../graph/canonical-json.ts";
import { must, readFormat, readObservation, treeOfContent } from "../../../graph/documents/typed-documents.ts";
import { assertedBody, movedBasis } from "./changed-basis.ts";
import type { PlanView } from "../../../graph/reads.ts";
import { rekeyStaleness } from "../../secrets/last-rotation.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DeviceMemory } from "../../../plan/device/device-memory.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { operationsFromDocuments } from "../../../plan/documents/operation-json.ts";
import type { PlanHeader } from "../../../plan/documents/plan-document.ts";
import { checkStale } from "../../../plan/stale.ts";
import type { RequestContext } from "../../request-context.ts";
import { readHeader, readSection, sectionFacts } from "../plan-document.ts";
import { IN_SYNC } from "../../devices/device-views.ts";
import { namesText } from "../../../plan/text/value-text.ts";

const MOST_REASONS = 3;

/** Clients poll, and these answers take whole configurations to compute. Keys name every input. */
const answers = new LRUCache<string, readonly string[]>({ max: 10_000 });

async function cached(key: readonly unknown[], compute: () => Promise<readonly string[]>): Promise<readonly string[]> {
  const id = JSON.stringify(key);
  const answer = answers.get(id) ?? (await compute());
  answers.set(id, answer);
  return answer;
}

/** The first few reasons; none if the plan may still apply. */
export async function knownStaleness(context: RequestContext, view: PlanView): Promise<readonly string[]> {
  const { store } = context;
  const header = await readHeader(store, view.plan.digest);
  const [first] = Object.values(header.sections);
  const rekeyed =
    first === undefined ? [] : await rekeyStaleness(store, view.opened, (await sectionFacts(store, first)).device);
  if (rekeyed.length > 0) return rekeyed;
  const reasons: string[] = [];
  for (const section of Object.values(header.sections)) {
    if (reasons.length >= MOST_REASONS) break;
    reasons.push(...(await deviceStaleness(context, { view, header, section })));
  }
  const body = view.plan.body ?? (await assertedBody(store, view.plan));
  if (body !== undefined) {
    const key = [store.paths.folder, body, await store.currentRevision()];
    reasons.push(...(await cached(key, async () => (await movedBasis(store, body)).slice(0, MOST_REASONS))));
  }
  return reasons.slice(0, MOST_REASONS);
}

interface PlannedDevice {
  readonly view: PlanView;
  readonly header: PlanHeader;
  readonly section: string;
}

async function deviceStaleness(context: RequestContext, planned: PlannedDevice): Promise<readonly string[]> {
  const { store } = context;
  const { view, header, section } = planned;
  const { device: id, name, moduleSet } = await sectionFacts(store, section);
  const subject = { kind: "device", id } as const;
  if ((await store.condition(subject, "Imported"))?.status === "false")
    return [`the last import of ${name} failed (run: tenure import ${name})`];
  if ((await store.device(id))?.moduleSet !== moduleSet) return [`the YANG modules of ${name} changed`];
  const { observation, time = "" } = (await store.condition(subject, IN_SYNC)) ?? {};
  const key = [view.plan.plan, section, observation, await store.newestRevision(subject)];
  return cached(key, async () => {
    if (observation !== undefined && time > view.opened && (await hasChanged(context, planned, observation)))
      return [`${name} was changed ${await changedBy(store, view, id)}`];
    const isOutdated = header.direction === "enforce" && (await hasOtherGoal(context, section));
    return isOutdated ? [`the desired configuration of ${name} changed`] : [];
  });
}

interface Knowledge {
  readonly format: "tenure-device-knowledge/1";
  readonly profile: DeviceProfile;
  readonly memory: DeviceMemory;
}

/** Preflight's comparison, on a stored read. */
async function hasChanged(
  { store, schemas }: RequestContext,
  planned: PlannedDevice,
  observation: string,
): Promise<boolean> {
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const section = await readSection(store, planned.section);
  const [then, now] = [await readObservation(read, section.observation), await readObservation(read, observation)];
  if (then.content === now.content || now.knowledge === undefined || then.moduleSet !== now.moduleSet) return false;
  const knowledge = (digest: string): Promise<Knowledge> =>
    readFormat<Knowledge>(read, digest, "tenure-device-knowledge/1");
  const { profile, memory } = await knowledge(section.profile);
  // Another profile may read the same configuration differently.
  if (canonicalJson(profile) !== canonicalJson((await knowledge(now.knowledge)).profile)) return false;
  const { moduleSet } = section;
  const schema = await schemas.get(moduleSet);
  const verdict = checkStale({
    planned: {
      observationDigest: then.content,
      moduleSet,
      observed: treeOfContent(schema, await read(then.content)),
      expected: treeOfContent(schema, await read(section.expectedState)),
      operations: must("plan section", operationsFromDocuments(schema, section.operations)),
    },
    live: {
      observationDigest: now.content,
      moduleSet,
      completeness: "complete",
      tree: treeOfContent(schema, await read(now.content)),
    },
    unrelated: planned.header.allowUnrelated ? "allow" : "refuse",
    compare: { defaultsMode: now.basicMode, device: { quirks: profile.quirks, memory } },
    softReferences: profile.quirks.softReferences,
  });
  return verdict.kind === "stale";
}

async function hasOtherGoal({ store, schemas }: RequestContext, section: string): Promise<boolean> {
  const { device, goalAfter } = await readSection(store, section);
  const desired = await store.desiredDevice(device);
  if (desired === undefined) return true;
  const items = [...desired.items.values()].map(({ item }) => item);
  const goal = must("desired state", treeFromItems(await schemas.get(desired.moduleSet), items));
  return digestOf(renderGoal(goal)) !== goalAfter;
}

async function changedBy(store: GraphStore, { opened, state, latest: own }: PlanView, device: string): Promise<string> {
  const isMeanwhile = (time: string): boolean => time > opened && (state !== "stale" || time < own.time);
  const plans: string[] = [];
  for (const other of await store.plans()) {
    if (other.plan.operations === 0 || (other.latest.time <= opened && other.state !== "applying")) continue;
    const found = (await store.outcomes(other.plan.plan)).find((each) => each.device === device);
    if (found?.outcome.kind === "applied" && isMeanwhile(found.time)) plans.push(`plan ${other.plan.plan}`);
  }
  return plans.length === 0 ? "out of band" : `by ${namesText(plans)}`;
}
