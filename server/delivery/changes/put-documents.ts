/** The first stage of a put: reads its files, or the stored instances that it refreshes, and checks what they name. */
import type { SubmissionDocument } from "../../../contract/documents.ts";
import { digestOf } from "../../../graph/canonical-json.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { type Diagnostic, formatPlace } from "../../../model/diagnostic.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { errorsOf, prepareSubmission } from "../../../services/compile/submission-stages.ts";
import { ruleErrors } from "../../../analysis/compliance/rule-errors.ts";
import type { DefinitionWrite, ServiceState } from "../../../services/desired-state.ts";
import type { DefinitionDocument } from "../../../services/documents/document-types.ts";
import { type Submission, readSubmissionInSteps } from "../../../services/documents/documents.ts";
import { pendingRenames } from "../../../services/documents/intents.ts";
import { prunedInstances, skippedInstanceErrors } from "../../../services/documents/origins.ts";
import { refreshedTargets, submittedTargets, withRecordedTargets } from "../../../services/inputs/instance-targets.ts";
import type { PresentInputs } from "../../../services/inputs/outdated.ts";
import type { SubmittedInstance } from "../../../services/inputs/same-output.ts";
import type { VersionFields } from "../../../services/inputs/stored-text.ts";
import { byNextName } from "../../../services/put/put-context.ts";
import type { PutRequest } from "../../../services/put/put-request.ts";
import { checkCalendars } from "../calendars/calendar-checks.ts";
import { type RuleContext, fleetOf } from "../../intent/compliance/rule-readers.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { definitionVersions } from "../../intent/services/lifecycle/definition-versions.ts";
import { exportedInstanceText } from "../../intent/services/lifecycle/export-services.ts";
import { readPresentInputs } from "../../intent/services/lifecycle/outdated-services.ts";
import { storedInstanceText } from "../../intent/services/lifecycle/stored-instance.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { type CompileContext, type DocumentSources, orRefuse, refusal } from "../../inventory/compile-context.ts";
import { definitionLibrary, definitionWrites, withOwnDocument } from "../../intent/changes/put-definitions.ts";
import { refuseFixedSecrets } from "../../intent/changes/fixed-secrets.ts";
import { refuseNotImported, unknownTargets, withoutDecommissioned } from "../../intent/changes/put-targets.ts";
import { breathe, inTurns } from "../../../runtime/in-turns.ts";
import { mapInSteps } from "../../../model/steps.ts";
import { firstCostError } from "../../intent/compliance/try-rules.ts";
import type { DocumentTerms } from "./newer-puts/comparison.ts";
import { type NewerPuts, keepNewerPuts } from "./newer-puts/keep-newer.ts";
import { missingFiles } from "./newer-puts/missing-files.ts";
import { checkUnfiled } from "./newer-puts/unfiled-services.ts";
import type { DocumentScope } from "../commits/separate/separate-commits.ts";
import { roundInstances } from "../procedures/round-put.ts";

export interface PutDocuments extends DocumentSources, PutRequest {
  readonly submission: SubmissionDocument;
  readonly documentScope: DocumentScope;
  readonly records: readonly DeviceRecord[];
  /** Every stored service. One that is to be renamed has its new name. */
  readonly stored: ReadonlyMap<string, ServiceState>;
  readonly newer: NewerPuts;
  /** Warnings that belong to no submitted file. */
  readonly notices: readonly string[];
  readonly warnings: readonly Diagnostic[];
}

/** Reports all errors of the first step that has any: syntax; renames; definitions, devices and parameters; the rest. */
export async function readDocuments(
  context: CompileContext,
  submission: SubmissionDocument,
  terms: DocumentTerms,
): Promise<PutDocuments> {
  const history = context.store;
  const store = await desiredNow(history);
  const present = await readPresentInputs(history, store);
  const sources = { history, caches: context.caches, store, present };
  await refuseUnexpected(submission, sources);
  const files = await parseDocuments(submission, sources);
  const services = new Map((await store.services()).map((each) => [each.name, each]));
  const all = roundInstances(files.instances, submission.onlyDevice, services, present.inventory);
  const isDirectory = submission.directories !== undefined || submission.repair !== undefined;
  const live = isDirectory ? await withoutDecommissioned(history, all, services) : { instances: all, warnings: [] };
  const { documentScope = () => true } = terms;
  const isOwn = ({ name }: { readonly name: string }): boolean => documentScope("services", name);
  const newer = await keepNewerPuts({ ...terms, ...sources }, submission, {
    definitions: files.definitions.filter(({ name }) => documentScope("definitions", name)),
    instances: all,
    live: live.instances.filter(isOwn),
  });
  const { definitions } = newer;
  const pending = pendingRenames(newer.instances, services);
  const renames = orRefuse(pending);
  const stored = byNextName([...services.values()], renames);

  const expanded = await inTurns(
    mapInSteps(newer.instances, (each) =>
      (submission.refresh ? refreshedTargets : submittedTargets)(each, stored.get(each.name), present),
    ),
  );
  const targeted = expanded.flatMap((result) => (result.kind === "ok" ? result.value : []));
  const prepared = await prepareSubmission(
    targeted,
    await definitionLibrary(store, definitions, [...stored.values()]),
    breathe,
  );
  const errors = [...[...expanded, prepared].flatMap(errorsOf), ...(await unknownTargets(store, targeted))];
  if (errors.length > 0) throw refusal(sortNaturally(errors, ({ places }) => places.map(formatPlace).join()));
  const records = await store.devices();
  const ids = new Map(records.map(({ name, id }) => [name, id]));
  refuseNotImported(targeted, (name) => present.isImported(ids.get(name) ?? ""));
  const pruned = prunedInstances(submission, [...all, ...newer.renamed], [...stored.values()]).filter(isOwn);
  const skipped = skippedInstanceErrors(submission, pruned);
  if (skipped.length > 0) throw refusal(skipped);
  const writes = await definitionWrites(store, definitions, context.limitsSecretRefs);
  await refuseInvalidRules(context, definitions, writes);
  await refuseFixedSecrets(context, { definitions, writes, records }, orRefuse(prepared));
  const calendarWarnings = checkCalendars(context, definitions, writes, records);

  const documents = new Map(newer.instances.map((each) => [each.name, each]));
  const instances: SubmittedInstance[] = [];
  for (const each of orRefuse(prepared)) {
    const { name, targets } = each.instance;
    const written = withRecordedTargets(documents.get(name) ?? each.instance, stored.get(name), present);
    const submitted = { prepared: each, written, targets: targets.flatMap((target) => ids.get(target.name) ?? []) };
    instances.push(await withOwnDocument(store, submitted, stored.get(name)));
  }
  const warnings = [...live.warnings, ...calendarWarnings, ...(pending.kind === "ok" ? pending.warnings : [])];
  const defined = new Set([...all, ...newer.renamed].map(({ name }) => name));
  const absent = [...stored.values()].filter(({ name }) => !defined.has(name));
  const replaced = submission.repair === undefined ? [...documents.keys()] : newer.undone.map(({ service }) => service);
  const unfiled = checkUnfiled(submission, absent, replaced);
  const { deleted, notices } = await missingFiles(context, submission, terms.commit, absent);
  const removed = [...pruned.map(({ name }) => name), ...deleted.filter((name) => isOwn({ name }))];
  refuseForeignRepairs(submission, documentScope);
  refuseUnknownRepairs(submission, [...instances.map(({ written }) => written.name), ...removed]);
  return {
    ...sources,
    submission,
    limitsSecretRefs: context.limitsSecretRefs,
    documentScope,
    records,
    definitions,
    writes,
    instances,
    renames,
    stored,
    pruned: removed,
    notices: [...notices, ...unfiled],
    newer,
    warnings,
  };
}

function refuseForeignRepairs({ repair }: SubmissionDocument, scope: DocumentScope): void {
  const foreign = typeof repair === "object" ? repair.filter((name) => !scope("services", name)) : [];
  if (foreign.length === 0) return;
  const reason =
    "this commit is scheduled or leaves out a scheduled one, so it puts only the documents of its first plan";
  throw new RefusedError(`cannot repair ${foreign.join(", ")}: ${reason}. Repeat the put once it is applied`, []);
}

function refuseUnknownRepairs({ repair }: SubmissionDocument, submitted: readonly string[]): void {
  const known = new Set(submitted);
  const unknown = typeof repair === "object" ? [...new Set(repair)].filter((name) => !known.has(name)) : [];
  if (unknown.length > 0)
    throw new RefusedError(`cannot repair ${unknown.join(", ")}: no submitted document defines such a service`, []);
}

/** Stored instances are read at each compile, so that `plan refresh` gets their present parameters. */
async function parseDocuments(
  { files, refresh, upgrade }: SubmissionDocument,
  { history, store, present, caches }: DocumentSources,
): Promise<Submission> {
  if (refresh === undefined) return orRefuse(await readFiles(caches, files));
  const wanted = upgrade && (await findVersion(history, upgrade));
  const names = new Set(refresh);
  const stored: SubmissionDocument["files"][number][] = [];
  for (const service of await store.services()) {
    if (!names.has(service.name) || (wanted !== undefined && wanted.name !== service.definition.name)) continue;
    const writing = { inventory: present.inventory, ...versionOf(service, wanted, present) };
    stored.push({ name: `service ${service.name}`, text: await storedInstanceText(history, service, writing) });
  }
  const { definitions, instances } = orRefuse(await inTurns(readSubmissionInSteps(stored)));
  return { definitions, instances: instances.map((each) => ({ ...each, storedDefinition: wanted?.document })) };
}

async function findVersion(
  store: GraphStore,
  { definition, version }: NonNullable<SubmissionDocument["upgrade"]>,
): Promise<DefinitionWrite> {
  const found = (await definitionVersions(store, definition)).get(version);
  if (found !== undefined) return found;
  throw new RefusedError(`version ${version} of definition ${definition} is no longer stored; put it again`, []);
}

/** A pinned instance stays pinned. Any other follows the newest version, unless it is upgraded to an earlier one. */
function versionOf(
  { definition, details }: ServiceState,
  wanted: DefinitionWrite | undefined,
  { definitions }: PresentInputs,
): VersionFields {
  const { version } = wanted ?? definition;
  const isNewest = version === definitions.get(definition.name)?.version;
  const follows = isNewest || (wanted === undefined && details?.inputs !== undefined);
  return follows && details?.inputs?.pinned !== true ? {} : { version };
}

export type ExpectDiagnosticCode = "service-exists" | "service-changed";

/** A put replaces a whole instance, so a form says which one its user has seen. `plan refresh` checks it again. */
async function refuseUnexpected(
  { expect = [] }: SubmissionDocument,
  { history, store, present }: DocumentSources,
): Promise<void> {
  if (expect.length === 0) return;
  const stored = new Map((await store.services()).map((each) => [each.name, each]));
  const errors: Diagnostic[] = [];
  for (const [name, digest] of new Map(expect.map((each) => [each.service, each.digest]))) {
    const service = stored.get(name);
    if (digest === (service && digestOf(await exportedInstanceText(history, service, present)))) continue;
    errors.push({ severity: "error", places: [], ...mismatch(name, digest !== undefined, service !== undefined) });
  }
  if (errors.length > 0) throw refusal(errors);
}

function mismatch(name: string, existed: boolean, exists: boolean): Omit<Diagnostic, "severity" | "places"> {
  if (!existed)
    return {
      code: "service-exists" satisfies ExpectDiagnosticCode,
      message: `service ${name} already exists`,
      remedy: "choose another name, or edit that service",
    };
  return {
    code: "service-changed" satisfies ExpectDiagnosticCode,
    message: `service ${name} was ${exists ? "changed" : "removed"} after this edit was started`,
    ...(exists && { remedy: "open its form again and repeat the edit" }),
  };
}

/**
 * Checks compliance rules against the inventory and its models. An unchanged rule is not checked, so that a change of
 * the inventory does not block the put of a whole directory.
 */
async function refuseInvalidRules(
  context: RuleContext,
  given: readonly DefinitionDocument[],
  writes: readonly DefinitionWrite[],
): Promise<void> {
  const written = new Set(writes.map(({ name }) => name));
  const rules = given.flatMap(({ name, compliance }) => (written.has(name) ? (compliance ?? []) : []));
  if (rules.length === 0) return;
  const { store } = context;
  const fleet = await fleetOf(context, await store.devices(), await store.currentRevision());
  const errors = (await inTurns(mapInSteps(rules, (rule) => ruleErrors(rule, fleet.devices)))).flat();
  if (errors.length > 0) throw refusal(errors);
  const costly = await firstCostError(store, rules, fleet);
  if (costly !== undefined) throw refusal([costly]);
}
