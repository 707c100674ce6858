/** The fingerprints that the unmanaged nodes of a device should have: those of its last import, and of later plans. */
import type { PlanTarget } from "../../../contract/activities/observation.ts";
import type { ObservationDocument, ScopeDocument } from "../../../contract/documents.ts";
import { canonicalText, readObservation } from "../../../graph/documents/typed-documents.ts";
import type { GraphStore } from "../../../graph/store.ts";
import {
  type FingerprintRules,
  NOT_READ,
  type UnmanagedChange,
  type UnmanagedFingerprint,
  isNewSecretKey,
  isCausedBy,
  stillCompared,
  unmanagedChanges,
} from "../../../plan/device/scope/unmanaged-changes.ts";
import { storedSection } from "../../base/stored/plan-document.ts";
import type { ServerContext } from "../server-context.ts";
import { scopeDigest } from "./import/device-scope.ts";
import { recordCondition } from "./record-condition.ts";

/** Its `observation` is a document with the fingerprints. A device that never had any lacks it. */
export const UNMANAGED_ACCEPTED = "UnmanagedAccepted";

type Fingerprints = readonly UnmanagedFingerprint[];
type ReadDocument = (digest: string) => Promise<string>;

/** Of a scope document, or of the condition's document. */
export async function readFingerprints(read: ReadDocument, digest: string | undefined): Promise<Fingerprints> {
  if (digest === undefined) return [];
  return (JSON.parse(await read(digest)) as Pick<ScopeDocument, "fingerprints">).fingerprints ?? [];
}

export interface UnmanagedComparison {
  readonly accepted: Fingerprints;
  readonly running: Fingerprints;
  readonly changes: readonly UnmanagedChange[];
}

/** Compares the documents of the accepted fingerprints and of a read's scope. `rules` is called only if they differ. */
export async function compareUnmanaged(
  read: ReadDocument,
  digests: { readonly accepted: string | undefined; readonly scopeReport: string | undefined },
  rules: () => Promise<FingerprintRules>,
): Promise<UnmanagedComparison> {
  const accepted = await readFingerprints(read, digests.accepted);
  const scope = digests.scopeReport === undefined ? undefined : await read(digests.scopeReport);
  const { report = { unmanaged: [], excludedModules: [] }, fingerprints: running = [] } = JSON.parse(
    scope ?? "{}",
  ) as Partial<ScopeDocument>;
  if (unmanagedChanges(accepted, running).length === 0) return { accepted, running, changes: [] };
  const compared = stillCompared(accepted, running, report, await rules());
  return { accepted, running, changes: unmanagedChanges(compared, running) };
}

type ScopeOfRead = Pick<ObservationDocument, "device" | "moduleSet" | "scopeReport">;

/** `isKnown` is false if no fingerprints were accepted yet, although the device had unmanaged nodes. */
export async function compareWithAccepted(
  context: ServerContext,
  { device, moduleSet, scopeReport }: ScopeOfRead,
): Promise<UnmanagedComparison & { readonly isKnown: boolean }> {
  const known = await acceptedUnmanaged(context.store, device);
  const rules = async (): Promise<FingerprintRules> => ({
    schema: await context.schemaOf(moduleSet),
    quirks: context.profileOf(await context.device(device)).quirks,
  });
  const compared = await compareUnmanaged(readerOf(context.store), { accepted: known?.accepted, scopeReport }, rules);
  return { ...compared, isKnown: known !== undefined };
}

/** Undefined if the last check is from before 0.31.0 and listed unmanaged nodes, whose content is then unknown. */
export async function acceptedUnmanaged(store: GraphStore, id: string): Promise<PlanTarget["unmanaged"]> {
  const condition = await store.condition({ kind: "device", id }, UNMANAGED_ACCEPTED);
  if (condition !== undefined) return condition.observation === undefined ? {} : { accepted: condition.observation };
  const digest = await scopeDigest(store, id);
  if (digest === undefined) return {};
  const { report, fingerprints } = JSON.parse(await store.documents.getText(digest)) as ScopeDocument;
  return fingerprints === undefined && report.unmanaged.length > 0 ? undefined : {};
}

/** For a first import, an overwrite, and a drift check that found no difference. */
export async function acceptUnmanaged(store: GraphStore, id: string, scopeReport: string | undefined): Promise<void> {
  await record(store, id, await readFingerprints(readerOf(store), scopeReport));
}

/** For the lists that became unmanaged through a new secret rule, not through the device. */
export async function acceptSecretLists(store: GraphStore, id: string, lists: readonly string[]): Promise<void> {
  const known = lists.length === 0 ? undefined : await acceptedUnmanaged(store, id);
  if (known === undefined) return;
  const accepted = await readFingerprints(readerOf(store), known.accepted);
  const added = lists.filter((list) => !accepted.some(({ path }) => path === list));
  const unread = added.map((path) => ({ path, reason: "secret-key", fingerprint: NOT_READ }) as const);
  await record(store, id, [...accepted, ...unread]);
}

/**
 * Accepts the changes in a read that `explain` explains, or all if none were known. Returns the number of the others, which
 * are drift. Call it before the read's scope report is recorded.
 */
export async function unexplainedChanges(
  context: ServerContext,
  read: ScopeOfRead,
  explain: () => Promise<(change: UnmanagedChange) => boolean>,
): Promise<number> {
  const { accepted, running, changes, isKnown } = await compareWithAccepted(context, read);
  if (changes.length === 0) return 0;
  const own = new Set((isKnown ? changes.filter(await explain()) : changes).map(({ path }) => path));
  const kept = accepted.filter(({ path }) => !own.has(path));
  if (own.size > 0) await record(context.store, read.device, [...kept, ...running.filter(({ path }) => own.has(path))]);
  return changes.length - own.size;
}

/** For an import that found `drift`: the other changes come from new modules or secret rules. */
export async function acceptAllBut(
  context: ServerContext,
  read: ScopeOfRead,
  drift: readonly UnmanagedChange[],
): Promise<void> {
  const drifted = new Set(drift.map(({ path }) => path));
  await unexplainedChanges(context, read, () => Promise.resolve(({ path }) => !drifted.has(path)));
}

/**
 * The changes that the operations of an applied section caused, of nodes that were as accepted before the write.
 * `before` is the observation of that time, if it is not the section's.
 */
export async function causedBySection(
  context: ServerContext,
  section: string,
  before: string | undefined,
): Promise<(change: UnmanagedChange) => boolean> {
  const { operations, findings, observation } = await storedSection(context.store, section);
  const written = new Set(operations.map(({ path }) => path));
  const { changes } = await compareWithAccepted(context, await readObservation(context.read, before ?? observation));
  const earlier = new Set(changes.map(({ path }) => path));
  return (change) => isNewSecretKey(findings, change) || (!earlier.has(change.path) && isCausedBy(written, change));
}

async function record(store: GraphStore, id: string, fingerprints: Fingerprints): Promise<void> {
  const isEmpty = fingerprints.length === 0;
  if (isEmpty && (await store.condition({ kind: "device", id }, UNMANAGED_ACCEPTED)) === undefined) return;
  const document = { format: "tenure-unmanaged/1", fingerprints };
  await recordCondition(store, {
    id,
    type: UNMANAGED_ACCEPTED,
    status: "true",
    reason: "Accepted",
    message: `fingerprints of unmanaged nodes: ${String(fingerprints.length)}`,
    observation: isEmpty ? undefined : await store.documents.put(canonicalText(document)),
  });
}

function readerOf({ documents }: GraphStore): ReadDocument {
  return (digest) => documents.getText(digest);
}
