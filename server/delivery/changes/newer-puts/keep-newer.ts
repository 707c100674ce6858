/**
 * A document that is unchanged since its directory was last applied asks for nothing. Where the store has a newer put,
 * the stored document takes the file's place, and all later stages treat it as submitted.
 *
 *     last applied   file      stored    submitted
 *     vlan 10        vlan 10   vlan 20   vlan 20, listed under "Not corrected"
 *     vlan 10        vlan 20   vlan 20   vlan 20
 *     vlan 10        vlan 30   vlan 20   vlan 30, with a warning; see `lost-edits.ts`
 *     vlan 10        vlan 10   removed   nothing, listed under "Not corrected"
 */
import type { SubmissionDocument } from "../../../../contract/documents.ts";
import type { Difference } from "../../../../plan/documents/difference.ts";
import { breathe } from "../../../../runtime/in-turns.ts";
import type { DefinitionState, DefinitionWrite, ServiceState } from "../../../../services/desired-state.ts";
import { documentEdits } from "../../../../services/documents/document-edits.ts";
import type { DefinitionDocument, InstanceDocument } from "../../../../services/documents/document-types.ts";
import { type Submission, readSubmission } from "../../../../services/documents/documents.ts";
import { type PresentInputs, outdatedReasons } from "../../../../services/inputs/outdated.ts";
import { documentsOf } from "../../../../services/instance-details.ts";
import { POOL_PREFIX } from "../../../../services/pools/extent.ts";
import { asksRepair } from "../../../../services/put/put-request.ts";
import { storedInstanceText } from "../../../intent/services/lifecycle/stored-instance.ts";
import { type DocumentSources, orRefuse } from "../../../inventory/compile-context.ts";
import { revertFinder } from "../reverted-puts.ts";
import { unlessPruned } from "../../../base/stored/stored-plan.ts";
import { type Standing, compareService } from "./compare-service.ts";
import { type Comparison, type DocumentTerms, newerPut } from "./comparison.ts";
import { filedVersion, namesChangedBy } from "./document-history.ts";
import { lastFiles } from "./last-files.ts";
import { type LostEdit, lacksNewerPut } from "./lost-edits.ts";
import { definitionDigest } from "../../../intent/changes/put-definitions.ts";
import { newerDefinition, refuseLostDefinitionEdit } from "./newer-definitions.ts";
import { newerServiceEdits, sourceOf } from "./newer-edits.ts";
import { mayChange } from "../../../../services/put/unrecorded-inputs.ts";

export interface NewerPuts {
  readonly notCorrected: Difference[];
  readonly undone: Difference[];
  /** The newer puts that a file would undo, although nobody asked for that. */
  readonly lost: LostEdit[];
}

interface KeptDocuments extends Submission, NewerPuts {
  /** A newer put renamed these, so their files have their former names. They are not pruned. */
  readonly renamed: ServiceState[];
}

interface ReadFiles extends Submission {
  /** The instances without their decommissioned targets. */
  readonly live: readonly InstanceDocument[];
}

export async function keepNewerPuts(
  sources: DocumentSources & DocumentTerms,
  submission: SubmissionDocument,
  files: ReadFiles,
): Promise<KeptDocuments> {
  const result: KeptDocuments = {
    ...files,
    instances: files.live,
    notCorrected: [],
    undone: [],
    lost: [],
    renamed: [],
  };
  if (submission.directories === undefined)
    return { ...result, lost: await lostBySingleFiles(sources, submission, files) };
  if (submission.repair === undefined) return result;
  const comparison = await comparisonFor(sources, submission);
  result.notCorrected.push(...(await newerDefinitions(comparison, files)));
  const kept = new Set(result.notCorrected.map(({ service }) => service));
  const definitions = files.definitions.filter(({ name }) => !kept.has(name));
  const inputs = kept.size === 0 ? sources.present : inputsAfter(sources.present, definitions);
  const texts = { store: sources.store, inputs, kept };
  const written = new Map(files.instances.map((each) => [each.name, each]));
  const instances: InstanceDocument[] = [];
  for (const file of files.live) {
    await breathe();
    const { name } = file;
    const standing = await compareService(comparison, written.get(name) ?? file, file);
    if (standing.kind === "file" || standing.kind === "both")
      result.lost.push(...(await lostEdits(comparison, file, standing)));
    if (standing.kind === "file") instances.push(file);
    else if (standing.kind === "same") instances.push(...(await withoutUpgrade(texts, file, standing.service)));
    else if (standing.kind === "both" || isRepaired(comparison, name)) {
      instances.push(file);
      result.undone.push({ service: name, reason: "revert", decision: standing.decision });
    } else if (standing.kind === "removed") {
      const remedy = { kind: "removal", file: file.position.source, edits: [] } as const;
      result.notCorrected.push(newerPut(name, standing.decision, remedy));
      result.renamed.push(...(await namesChangedBy(sources.history, standing.decision.revision)).created);
    } else {
      const stored = await storedDocument(comparison, file, standing.service);
      const edits = documentEdits(file, stored, (await sources.hiddenOf?.(standing.service)) ?? ["params"]);
      instances.push(...(await withoutUpgrade(texts, stored, standing.service)));
      result.notCorrected.push(
        newerPut(name, standing.decision, { kind: "service", file: file.position.source, edits }),
      );
    }
  }
  return { ...result, instances, definitions };
}

/** For a file that replaces the stored document. */
async function lostEdits(
  comparison: Comparison,
  file: InstanceDocument,
  standing?: Standing,
): Promise<readonly LostEdit[]> {
  const { submission, services, history, deviceNames } = comparison;
  const service = services.get(file.name) ?? services.get(file.renamedFrom?.name ?? "");
  if (service === undefined || submission.isGuarded !== true || asksRepair(submission, file.name)) return [];
  if (standing?.kind === "both") {
    const version = await unlessPruned(filedVersion(history, service, standing.filed, deviceNames));
    if (await undoesEdit(comparison, file, service, version))
      return [{ file, decision: standing.decision, sources: ["pull"] }];
  }
  const edits = await unlessPruned(newerServiceEdits(comparison, file, service));
  if (edits === undefined) return [];
  const isRecorded = history.originFiles.table.services?.some(({ name }) => name === service.name);
  for (const version of edits.replaced)
    if (await undoesEdit(comparison, file, service, version))
      return [{ file, decision: edits.decision, sources: isRecorded ? ["pull", "export"] : ["export"] }];
  return [];
}

/** Such a file is always put, so it loses a newer edit even if it is unchanged. */
async function lostBySingleFiles(
  sources: DocumentSources & DocumentTerms,
  submission: SubmissionDocument,
  files: ReadFiles,
): Promise<LostEdit[]> {
  const onDisk = new Set(submission.files.flatMap((file) => (sourceOf(submission, file) === "edit" ? [] : file.name)));
  if (onDisk.size === 0 || submission.isGuarded !== true) return [];
  const isOnDisk = ({ position }: InstanceDocument | DefinitionDocument): boolean => onDisk.has(position.source);
  const comparison = await comparisonFor(sources, submission);
  for (const [given, stored] of await unrepairedDefinitions(comparison, files))
    if (isOnDisk(given)) await refuseLostDefinitionEdit(comparison, given, stored);
  const lost: LostEdit[] = [];
  for (const file of files.live.filter(isOnDisk)) {
    await breathe();
    lost.push(...(await lostEdits(comparison, file)));
  }
  return lost;
}

/** `filed` is the service as the file last had it. */
async function undoesEdit(
  comparison: Comparison,
  file: InstanceDocument,
  service: ServiceState,
  filed: ServiceState | undefined,
): Promise<boolean> {
  const applied = filed && (await unlessPruned(storedDocument(comparison, file, filed)));
  return lacksNewerPut({ applied, file, stored: await storedDocument(comparison, file, service) });
}

function inputsAfter(present: PresentInputs, given: readonly DefinitionDocument[]): PresentInputs {
  const definitions = new Map(present.definitions);
  for (const each of given)
    definitions.set(each.name, { name: each.name, version: each.version, document: definitionDigest(each) });
  return { ...present, definitions };
}

async function comparisonFor(
  sources: DocumentSources & DocumentTerms,
  submission: SubmissionDocument,
): Promise<Comparison> {
  const { history, store, caches, commit } = sources;
  const devices = await store.devices();
  let ends: ReturnType<Comparison["serviceEnds"]> | undefined;
  return {
    ...sources,
    submission,
    last: lastFiles({ store: history, caches }, submission, commit !== undefined),
    services: new Map((await store.services()).map((each) => [each.name, each])),
    directories: new Map(submission.files.map(({ name, directory }) => [name, directory])),
    deviceIds: new Map(devices.map(({ name, id }) => [name, id])),
    deviceNames: new Map(devices.map(({ name, id }) => [id, name])),
    revertOf: revertFinder(sources),
    serviceEnds: () => (ends ??= history.serviceEnds()),
  };
}

function isRepaired({ submission, services }: Comparison, name: string): boolean {
  return asksRepair(submission, name) && services.get(name)?.paused !== true;
}

/** Each with its stored document. The repair of a service also restores the definitions that it uses. */
async function unrepairedDefinitions(
  comparison: Comparison,
  { definitions, live }: ReadFiles,
): Promise<readonly (readonly [DefinitionDocument, DefinitionState])[]> {
  if (asksRepair(comparison.submission)) return [];
  const repaired = live.filter(({ name }) => isRepaired(comparison, name));
  const used = repaired.flatMap(({ name }) => comparison.services.get(name) ?? []).flatMap(documentsOf);
  const restored = new Set([...used, ...repaired.map(({ definition }) => definition)].map(({ name }) => name));
  const all = new Map((await comparison.store.definitions()).map((each) => [each.name, each]));
  return definitions.flatMap((given) => {
    const stored = all.get(given.name);
    return stored === undefined || restored.has(given.name) ? [] : [[given, stored] as const];
  });
}

async function newerDefinitions(comparison: Comparison, files: ReadFiles): Promise<Difference[]> {
  const found: Difference[] = [];
  for (const [given, stored] of await unrepairedDefinitions(comparison, files)) {
    const newer = await newerDefinition(comparison, given, stored);
    if (newer === undefined) await refuseLostDefinitionEdit(comparison, given, stored);
    else found.push(newer);
  }
  return found;
}

/** With the name and place of the file, which may have been moved or may rename the service. */
async function storedDocument(
  { history, present }: Comparison,
  { name, position, renamedFrom }: InstanceDocument,
  service: ServiceState,
): Promise<InstanceDocument> {
  const version = service.details?.inputs?.pinned && { version: service.definition.version };
  const text = await storedInstanceText(history, { ...service, name }, { inventory: present.inventory, ...version });
  const [stored] = orRefuse(readSubmission([{ name: `the newer put of service ${name}`, text }])).instances;
  if (stored === undefined) throw new RangeError(`the stored document of service ${name} defines no instance`);
  return { ...stored, position, ...(renamedFrom && { renamedFrom }) };
}

interface NewerTexts extends Pick<DocumentSources, "store"> {
  readonly inputs: PresentInputs;
  /** The definitions whose newer put stays. */
  readonly kept: ReadonlySet<string>;
}

/**
 * The newer put of a definition may have left this service on the earlier text. No file asks to upgrade it.
 * It keeps the earlier text of a nested or vendor document until another of its recorded inputs changes.
 * Until then it is left out, unless it is renamed or a secret may have changed.
 */
async function withoutUpgrade(
  { store, inputs, kept }: NewerTexts,
  instance: InstanceDocument,
  service: ServiceState,
): Promise<readonly InstanceDocument[]> {
  const behind = documentsOf(service).filter(
    ({ name, document }) =>
      kept.has(name) && !name.startsWith(POOL_PREFIX) && inputs.definitions.get(name)?.document !== document,
  );
  const isOwn = behind.some(({ name }) => name === service.definition.name);
  const pinned = isOwn ? { ...instance, storedDefinition: service.definition.document } : instance;
  const keptDocuments = behind.filter(({ name }) => name !== service.definition.name);
  if (keptDocuments.length === 0 || hasOtherChange(inputs, service, behind)) return [pinned];
  const isNeeded = instance.name !== service.name || (await mayChange(store, service));
  return isNeeded ? [{ ...pinned, keptDocuments }] : [];
}

/** Whether a put would compile the service even if the documents that it is `behind` had not changed. */
function hasOtherChange(inputs: PresentInputs, service: ServiceState, behind: readonly DefinitionWrite[]): boolean {
  const definitions = new Map(inputs.definitions);
  for (const used of behind) definitions.set(used.name, used);
  const reasons = outdatedReasons(service, { ...inputs, definitions });
  return reasons.some(({ kind, remedy }) => remedy === "refresh" && kind !== "family");
}
