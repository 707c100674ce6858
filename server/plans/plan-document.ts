import type { PlanHeader, PlanSection } from "../../plan/documents/plan-document.ts";
import { parseHeaderDocument, parseSectionDocument } from "../../plan/documents/read-document.ts";
import { must } from "../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../graph/store.ts";
import { type SectionCounts, countSection } from "../../plan/text/plan-remarks.ts";
import type { CacheContext, CacheKind } from "../caches.ts";

/** The document store has verified the digest. */
export async function readHeader(store: GraphStore, digest: string): Promise<PlanHeader> {
  const text = await store.documents.getText(digest);
  return must("plan header", parseHeaderDocument(text, { expected: digest, actual: digest }));
}

export async function readSection(store: GraphStore, digest: string): Promise<PlanSection> {
  const text = await store.documents.getText(digest);
  return must("plan section", parseSectionDocument(text, { expected: digest, actual: digest }));
}

export interface SectionFacts extends SectionCounts, Pick<PlanSection, "moduleSet"> {
  /** The parts of management access that planning did not find in the configuration. */
  readonly unidentified: readonly string[];
}

const FACTS: CacheKind<SectionFacts> = { name: "section-facts", bytes: () => 1000 };

/** The small part of a section, cached by digest. */
export function sectionFacts({ store, caches }: CacheContext, digest: string): Promise<SectionFacts> {
  return caches.load(FACTS, digest, async () => {
    const section = await readSection(store, digest);
    const unidentified = section.findings.flatMap((each) =>
      each.kind === "management-path-unknown" ? each.missing : [],
    );
    return { ...countSection(section), moduleSet: section.moduleSet, unidentified };
  });
}
