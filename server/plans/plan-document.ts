import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { parseHeaderDocument, parseSectionDocument } from "../../plan/documents/read-document.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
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
