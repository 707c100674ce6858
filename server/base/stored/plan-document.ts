import { isUnrelatedDrift } from "../../../plan/finding.ts";
import { type PlanHeader, type PlanSection, effectClasses } from "../../../plan/documents/plan-document.ts";
import type { EffectClass } from "../../../plan/operation.ts";
import { parseHeaderDocument } from "../../../plan/documents/read-document.ts";
import { must } from "../../../graph/documents/typed-documents.ts";
import { sharedDocument } from "../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type SectionCounts, countSection } from "../../../plan/text/plan-remarks.ts";
import type { CacheContext, CacheKind } from "../caches.ts";
import { LRUCache } from "lru-cache";
import { LARGE_BYTES, runJob } from "./large/run-job.ts";
import type { CheckedSection, StoredSection } from "./large/plan-jobs.ts";
import { cacheBytes, countedBytes, expiresAfter } from "../../../runtime/cache-budget.ts";

/** The document store has verified the digest. */
export function readHeader(store: GraphStore, digest: string): Promise<PlanHeader> {
  const parse = (text: string): PlanHeader =>
    must("plan header", parseHeaderDocument(text, { expected: digest, actual: digest }));
  return sharedDocument((each) => store.documents.getText(each), digest, parse);
}

/** Planning and applying read a section about ten times. */
const largeSections = new LRUCache<string, CheckedSection>({
  maxSize: cacheBytes("checkedSections"),
  ...expiresAfter(120_000),
});

export async function checkedSection(stored: StoredSection): Promise<CheckedSection> {
  const { digest, bytes } = stored;
  const checked = largeSections.get(digest) ?? must("plan section", await runJob("checkSection", stored, bytes.length));
  if (bytes.length >= LARGE_BYTES)
    largeSections.set(digest, checked, { size: countedBytes("checkedSections", bytes.length, 1) });
  return checked;
}

export async function readSection(store: GraphStore, digest: string): Promise<PlanSection> {
  return (await checkedSection({ digest, bytes: await store.documents.get(digest) })).section;
}

/** Like `readSection`, but may check the section no further than its digest. */
export async function storedSection(store: GraphStore, digest: string): Promise<PlanSection> {
  const bytes = await store.documents.get(digest);
  // Many large sections would evict each other, and each need a thread at every read.
  if (largeSections.has(digest) || (bytes.length >= LARGE_BYTES && largeSections.size === 0))
    return (await checkedSection({ digest, bytes })).section;
  return JSON.parse(new TextDecoder().decode(bytes)) as PlanSection;
}

export interface SectionFacts extends SectionCounts, Pick<PlanSection, "moduleSet"> {
  /** The parts of management access that planning did not find in the configuration. */
  readonly unidentified: readonly string[];
  readonly effectClasses: readonly EffectClass[];
  readonly leavesDrift: boolean;
}

const FACTS: CacheKind<SectionFacts> = { name: "section-facts", bytes: () => 1000 };

/** The small part of a section, cached by digest. */
export function sectionFacts({ store, caches }: CacheContext, digest: string): Promise<SectionFacts> {
  return caches.load(FACTS, digest, async () => {
    const section = await readSection(store, digest);
    const unidentified = section.findings.flatMap((each) =>
      each.kind === "management-path-unknown" ? each.missing : [],
    );
    const classes = effectClasses(section.effects);
    const leavesDrift = section.findings.some(isUnrelatedDrift);
    return {
      ...countSection(section),
      moduleSet: section.moduleSet,
      unidentified,
      effectClasses: classes,
      leavesDrift,
    };
  });
}
