import {
  type PlanHeader,
  type PlanSection,
  parseHeaderDocument,
  parseSectionDocument,
} from "../../plan/documents/plan-document.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import type { GraphStore } from "../../graph/store.ts";
import { FINAL_PLAN_STATES } from "../../contract/plan-state.ts";
import { LRUCache } from "lru-cache";
import { type SectionCounts, countSection } from "../../plan/text/plan-remarks.ts";

/** The document store has verified the digest. */
export async function readHeader(store: GraphStore, digest: string): Promise<PlanHeader> {
  const text = await store.documents.getText(digest);
  return must("plan header", parseHeaderDocument(text, { expected: digest, actual: digest }));
}

export async function readSection(store: GraphStore, digest: string): Promise<PlanSection> {
  const text = await store.documents.getText(digest);
  return must("plan section", parseSectionDocument(text, { expected: digest, actual: digest }));
}

export type SectionFacts = SectionCounts & Pick<PlanSection, "moduleSet">;

const facts = new LRUCache<string, SectionFacts>({ max: 10_000 });

/** The small part of a section, cached by digest. */
export async function sectionFacts(store: GraphStore, digest: string): Promise<SectionFacts> {
  const known = facts.get(digest);
  if (known !== undefined) return known;
  const section = await readSection(store, digest);
  const found = { ...countSection(section), moduleSet: section.moduleSet };
  facts.set(digest, found);
  return found;
}

/** Ids of the open plans that have a section for the device, or were made for it. */
export async function plansOf(store: GraphStore, device: DeviceRecord): Promise<readonly string[]> {
  const found: string[] = [];
  for (const { plan } of (await store.plans()).filter(({ state }) => !FINAL_PLAN_STATES.has(state))) {
    const header = await readHeader(store, plan.digest);
    const named = header.scope.kind === "devices" ? header.scope.devices : (header.decommissioned ?? []);
    // By id too: the device may have had another name when the plan was made.
    const sections = await Promise.all(Object.values(header.sections).map((digest) => readSection(store, digest)));
    if (
      named.includes(device.id) ||
      named.includes(device.name) ||
      sections.some((section) => section.device === device.id)
    )
      found.push(plan.plan);
  }
  return found;
}
