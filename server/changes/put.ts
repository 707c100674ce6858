/** Compiles a put, a refresh, a pull request or a sync to a proposal. Writes only documents. */
import type { ProposalFinding, SubmissionDocument } from "../../contract/documents.ts";
import { canonicalText } from "../../graph/documents/typed-documents.ts";
import type { DeviceRecord } from "../../graph/journal/device-record.ts";
import { isSelector, selectDevices } from "../../model/device-selector.ts";
import { type Result, formatPlace } from "../../model/diagnostic.ts";
import { breathe, inTurns } from "../../runtime/in-turns.ts";
import { emptyInstanceWarning } from "../../services/compile/empty-instance.ts";
import type { CompileOptions, PreparedInstance } from "../../services/compile/prepare-instances.ts";
import { compileSubmission } from "../../services/compile/submission-stages.ts";
import type { DesiredState } from "../../services/desired-state.ts";
import { withOrigins } from "../../services/documents/origins.ts";
import { writtenTargets } from "../../services/nested/nested-targets.ts";
import { definitionsIn } from "../../services/nested/parts.ts";
import { type Change, type Proposal, type PutInstance, proposeInSteps } from "../../services/ownership/propose.ts";
import { Allocator } from "../../services/pools/allocator.ts";
import { waitingDevices } from "../../services/resources/conditions.ts";
import { literalWarnings } from "../services/service-secrets.ts";
import { type CompileContext, type CompiledSubmission, orRefuse, schemasFor } from "./compile-context.ts";
import { withEarlierOutput } from "./earlier-output.ts";
import { LastPuts } from "./last-puts.ts";
import { linksElsewhere, narrowState, proposeNarrowly } from "./narrow-state.ts";
import { type PutChoice, type PutTerms, chooseChanges } from "./put-choice.ts";
import { storeOwnDocuments, withNestedBasis } from "./put-definitions.ts";
import { type PutDocuments, readDocuments } from "./put-documents.ts";
import { putNotes } from "./put-notes.ts";
import { poolSources, refuseShrunkPools } from "./put-pools.ts";
import { holdersAfterSplits } from "./put-splits.ts";
import { targetFinder } from "./put-targets.ts";
import { keptConfigs, providerConfigs } from "./resources/provider-configs.ts";
import { includableServices } from "./resources/retry-options.ts";
import { retryWaiting, waitingWarnings, withoutRefusedRetries } from "./resources/retry-waiting.ts";

/** Each stage reports all its errors. The scope and the guards follow in `proposals.ts`, as for every change. */
export async function compilePut(
  context: CompileContext,
  submission: SubmissionDocument,
  terms: PutTerms = {},
): Promise<CompiledSubmission> {
  const documents = await readDocuments(context, submission, terms);
  const choice = await chooseChanges(documents, terms);
  const compiled = await compileChanges(context, documents, choice, terms);
  await storeOwnDocuments(documents.store, documents.instances, documents.stored);
  const proposed = await proposeChanges(context, documents, choice, compiled);
  return { ...proposed, warnings: compiled.warnings, terms: await putNotes(documents, choice, proposed.proposal) };
}

interface CompiledChanges {
  readonly state: DesiredState;
  readonly changes: readonly Change[];
  /** The names of the waiting instances among them. */
  readonly retried: ReadonlySet<string>;
  readonly warnings: readonly ProposalFinding[];
}

/** Also compiles the stored instances that wait on a device of the put, and can now proceed. */
async function compileChanges(
  context: CompileContext,
  documents: PutDocuments,
  choice: PutChoice,
  { roles }: PutTerms,
): Promise<CompiledChanges> {
  const { store, submission, stored, renames, records, definitions } = documents;
  const prepared = choice.compiled.map((each) => each.prepared);
  const names = [...prepared.map(({ instance }) => instance.name), ...choice.removed];
  const devices = new Set([
    ...choice.compiled.flatMap(({ targets }) => targets),
    ...names.flatMap((name) => stored.get(name)?.targets ?? []),
  ]);
  const waiting = [...stored.values()].filter((each) => waitingDevices(each).some((id) => devices.has(id)));
  const others = [...choice.restated, ...waiting].map(({ name }) => name).concat(submission.retry ?? []);
  const state = await narrowState(
    store,
    [...devices, ...choice.alsoRead],
    [...names, ...others].map((name) => renames.get(name) ?? name),
  );
  const written = choice.compiled.map((each) => each.written);
  const configs = await providerConfigs(store, definitions);
  const targets: CompileOptions = {
    targetOf: targetFinder(context, records, state, await schemasFor(context, state)),
    canonicalText: (json) => canonicalText(json as object),
    breathe,
    providerConfigs: configs,
    keptConfigs: await keptConfigs(store, configs, written),
    repairs: choice.repairs,
  };
  const sources = await poolSources(context, store, {
    given: definitions,
    used: prepared.map(({ definition }) => definition),
    retries: waiting.length > 0 || submission.retry !== undefined,
  });
  const services = await holdersAfterSplits(stored, choice.compiled, targets, sources.pools);
  const allocator = new Allocator({ ...sources, services });
  const lastPuts = new LastPuts({ documents, choice, state, options: { ...targets, allocator } });
  const previous = await lastPuts.resources([
    ...names,
    ...waiting.map(({ name }) => name),
    ...(submission.retry ?? []),
  ]);
  const options = { ...targets, allocator, previous };
  const removal = (name: string): Change => ({ kind: "remove", name });
  const formerNames = (puts: readonly string[]): readonly string[] => puts.flatMap((name) => renames.get(name) ?? []);
  const alongside = [...choice.removed, ...formerNames(names)].map(removal);
  const inputs = { written, definitions: [...choice.inputs.definitions.values()] };
  const outputs = orRefuse(await compileSubmission(prepared, { ...options, alongside }, inputs));
  const puts = await withEarlierOutput(
    context,
    withOrigins(submission, outputs, stored),
    { documents, choice, state, options },
    lastPuts,
  );
  const given = [...puts, ...choice.restated];
  const removals = [...choice.removed, ...formerNames(given.map(({ name }) => name))].map(removal);
  const retried = await retryWaiting({
    ...{ ...options, store, state, inputs: documents.present, alongside: [...given, ...removals] },
    devices: submission.retry === undefined ? devices : new Set(state.devices.keys()),
    only: submission.retry ?? (await includableServices(context.store, waiting, roles)),
  });
  const changes = [...given.map((put) => ({ ...put, renamedFrom: renames.get(put.name) })), ...retried, ...removals];
  refuseShrunkPools(sources, await store.services(), changes);
  const warnings = [
    ...literalWarnings(state, [...puts, ...retried]),
    ...waitingWarnings(state, [...puts, ...retried]),
    ...emptyWarnings(state, puts),
    ...selectorWarnings(prepared, records),
  ];
  return { state, changes, retried: new Set(retried.map(({ name }) => name)), warnings };
}

function proposeChanges(
  context: CompileContext,
  { store, instances, definitions, writes }: PutDocuments,
  { repairs, alsoRead }: PutChoice,
  { state: narrow, changes, retried }: CompiledChanges,
): Promise<Pick<CompiledSubmission, "state" | "proposal">> {
  const submitted = new Map(instances.map(({ written }) => [written.name, written.position]));
  return proposeNarrowly(store, narrow, async (state) => {
    const options = { repairs, alsoRead, submitted, linksElsewhere: await linksElsewhere(store, state, changes) };
    const schemas = await schemasFor(context, state);
    const propose = (all: readonly Change[]): Promise<Result<Proposal>> =>
      inTurns(proposeInSteps(state, schemas, all, writes, options));
    const result = await propose(changes);
    const ready = withoutRefusedRetries(changes, retried, result);
    return withNestedBasis(orRefuse(ready.length < changes.length ? await propose(ready) : result), definitions, {
      store,
      state,
    });
  });
}

function emptyWarnings({ devices }: DesiredState, puts: readonly PutInstance[]): readonly ProposalFinding[] {
  return puts.flatMap((put) => {
    const warning = emptyInstanceWarning(put);
    const [device] = put.yields.keys();
    if (warning === undefined || device === undefined) return [];
    return [{ ...warning, severity: "warning", device, name: devices.get(device)?.name ?? device, path: "/" }];
  });
}

/** A selector of a nested definition that matches nothing in the whole inventory may be misspelt. Each is reported once. */
function selectorWarnings(
  prepared: readonly PreparedInstance[],
  records: readonly DeviceRecord[],
): readonly ProposalFinding[] {
  const warnings: ProposalFinding[] = [];
  const seen = new Set<string>();
  for (const root of prepared) {
    for (const { definition, document } of definitionsIn(root)) {
      if (definition.nested === undefined || seen.has(document)) continue;
      seen.add(document);
      const record = records.find(({ name }) => name === root.instance.targets[0]?.name);
      for (const rule of definition.nested) {
        const targets = writtenTargets(rule.targets);
        for (const { name, position } of targets.kind === "ok" ? targets.value : []) {
          const selected = isSelector(name) ? selectDevices(name, records) : undefined;
          const problem = selected?.kind === "error" ? selected.diagnostics[0] : undefined;
          if (problem === undefined || record === undefined) continue;
          const where = `${formatPlace({ kind: "source", position })}: targets of nested definition ${rule.definition.name}`;
          const message = `${where}: ${problem.message}; expected ${problem.expected ?? "another selector"}`;
          warnings.push({
            device: record.id,
            name: record.name,
            path: "/",
            code: problem.code,
            severity: "warning",
            message,
          });
        }
      }
    }
  }
  return warnings;
}
