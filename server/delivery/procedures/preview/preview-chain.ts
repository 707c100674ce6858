/** The previews of a procedure form a chain: each names the one whose result it assumes. */
import { canonicalText, readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { PlanRecord } from "../../../../graph/journal/plan-record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import type { CacheContext, CacheKind } from "../../../base/caches.ts";
import { storedSection } from "../../../base/stored/plan-document.ts";
import { type PlanContents, planContents, revisionBody } from "../../../base/stored/stored-plan.ts";

const FORMAT = "tenure-preview/1";

interface PreviewDocument {
  readonly format: typeof FORMAT;
  readonly base: string | undefined;
  /** The journal does not have it. */
  readonly plan: PlanRecord;
}

export interface Preview extends Pick<PreviewDocument, "base" | "plan">, Pick<PlanContents, "routes" | "options"> {
  readonly body: RevisionBody | undefined;
  readonly sections: PlanContents["sections"];
}

const PREVIEWS: CacheKind<Preview> = {
  name: "step-previews",
  bytes: ({ body, sections }) => 1000 + 200 * sections.length + 2 * JSON.stringify(body ?? "").length,
};

export function storePreview(store: GraphStore, plan: PlanRecord, base: string | undefined): Promise<string> {
  return store.documents.put(canonicalText({ format: FORMAT, base, plan } satisfies PreviewDocument));
}

export function readPreview({ store, caches }: CacheContext, digest: string): Promise<Preview> {
  return caches.load(PREVIEWS, digest, async () => {
    const { base, plan } = await readFormat<PreviewDocument>((each) => store.documents.getText(each), digest, FORMAT);
    const { sections, routes = [], options } = await planContents(store, plan);
    return { base, plan, sections, routes, options, body: await revisionBody(store, plan.body) };
  });
}

/** Oldest first. */
export async function previewChain(context: CacheContext, last: string | undefined): Promise<readonly Preview[]> {
  const chain: Preview[] = [];
  for (let digest = last; digest !== undefined; digest = chain.at(-1)?.base)
    chain.push(await readPreview(context, digest));
  return chain.reverse();
}

/** The digest of the running configuration that the previews leave on a device. Undefined if none writes to it. */
export async function assumedConfiguration(
  context: CacheContext,
  last: string | undefined,
  device: string,
): Promise<string | undefined> {
  const sections = (await previewChain(context, last)).flatMap((each) => each.sections);
  const written = sections.filter((each) => each.device === device && each.operations > 0).at(-1);
  return written && (await storedSection(context.store, written.section)).expectedState;
}
