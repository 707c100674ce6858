/**
 * The section of a plan that was made in an earlier dialect. It has the same configurations and the approved commands,
 * and the writer sends no others. The plan's own documents and digest stay as they are.
 */
import { renderGoal } from "../../../codec/device-goal.ts";
import { contentText } from "../../../graph/documents/content-trees.ts";
import { canonicalText, readObservation } from "../../../graph/documents/typed-documents.ts";
import { compareSeen } from "../../../plan/device/compare-device.ts";
import { operationToDocument } from "../../../plan/documents/operation-json.ts";
import { type PlanSection, sectionDocument } from "../../../plan/documents/plan-document.ts";
import { withApprovedAccess } from "../../../services/dialects/translate-impact.ts";
import { wholeTree } from "../../../services/dialects/translation.ts";
import type { CacheKind } from "../../base/caches.ts";
import { keptDocument } from "../devices/goal-cache.ts";
import { readSection, sectionFacts } from "../../base/stored/plan-document.ts";
import { type DialectContext, cliDevice, presentModuleSet } from "./present-modules.ts";
import { type Move, moveBetween, storeKnowledge, translateContent, translateObservation } from "./translate.ts";
import { listedOrder } from "../../../plan/cli/listed-order.ts";

interface SectionEntry {
  readonly device: string;
  readonly section: string;
}

const SECTIONS: CacheKind<{ readonly digest: string }> = { name: "present-sections", bytes: () => 100 };

/** Returns the digest of the section in the dialect of the device's present profile. */
export async function presentSection(context: DialectContext, { device: id, section }: SectionEntry): Promise<string> {
  const { store, caches } = context;
  const device = await cliDevice(context, id);
  if (device === undefined) return section;
  const facts = await sectionFacts(context, section);
  const move = await moveBetween(context, facts, await presentModuleSet(context, device, facts.moduleSet));
  if (move === undefined) return section;
  const key = `${section} ${device.profile.name}`;
  const known = await keptDocument(store.documents, caches.get(SECTIONS, key)?.digest);
  if (known !== undefined) return known;
  const translated = await translateSection(context, move, await readSection(store, section));
  return caches.set(SECTIONS, key, { digest: await store.documents.put(sectionDocument(translated)) }).digest;
}

/** As `presentSection`, but a device that has not moved yet keeps its section, which compares with its desired state. */
export async function sectionsInUse<Entry extends SectionEntry>(
  context: DialectContext,
  entries: readonly Entry[],
): Promise<readonly Entry[]> {
  const inUse: Entry[] = [];
  for (const entry of entries) {
    const record = await context.store.device(entry.device);
    const hasMoved =
      record?.provider === "cli" && record.moduleSet !== (await sectionFacts(context, entry.section)).moduleSet;
    inUse.push(hasMoved ? { ...entry, section: await presentSection(context, entry) } : entry);
  }
  return inUse;
}

async function translateSection(context: DialectContext, move: Move, section: PlanSection): Promise<PlanSection> {
  const { documents } = context.store;
  const read = (digest: string): Promise<string> => documents.getText(digest);
  const goal = async (digest: string): Promise<string> => {
    const { items } = await translateContent(context, move, digest);
    return documents.put(renderGoal(wholeTree(move.to.schema, [...items.values()])));
  };
  const observation = await translateObservation(context, section.observation, move.moduleSet);
  const before = await translateContent(context, move, (await readObservation(read, section.observation)).content);
  const after = await translateContent(context, move, section.expectedState);
  const { cli } = section;
  const profile = await storeKnowledge(context, move);
  const compared = compareSeen(after.tree, before.tree, { defaultsMode: section.defaultsMode });
  const operations = withApprovedAccess(compared.operations, section.operations, [before, after]);
  // The guards ask only which causes the section has.
  const causes = new Map(section.operations.flatMap((each) => each.causes).map((each) => [canonicalText(each), each]));
  return {
    ...section,
    ...(cli && { cli: { ...cli, written: listedOrder(move.to.dialect, before.tree, after.tree, cli.commands) } }),
    moduleSet: move.moduleSet,
    profile,
    observation,
    goalBefore: await goal(section.goalBefore),
    goalAfter: await goal(section.goalAfter),
    expectedState: await documents.put(contentText(after.tree)),
    operations: operations.map((each) => operationToDocument({ ...each, causes: [...causes.values()] })),
  };
}
