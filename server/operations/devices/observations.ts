/** Turns running configurations into imports, accepted drift and sync status. */
import { recordComparison } from "../../delivery/transactions/record-comparison.ts";
import { itemsOf } from "../../../codec/items.ts";
import type { GraphActivities } from "../../../contract/activities.ts";
import type { ObservationDocument, WishDocument } from "../../../contract/documents.ts";
import { FailureType } from "../../../contract/failure.ts";
import type { ImportOutcome, ScopeSummary } from "../../../contract/workflows/observation.ts";
import { unrestorableLines } from "../../../plan/cli/left-out/unrestorable.ts";
import { isWritable } from "../../../plan/device/profile/cli-rules.ts";
import { guessesSecrets } from "../../../plan/device/secrets/guessed-secrets.ts";
import { readScopeReport, recordScope } from "../../inventory/devices/import/device-scope.ts";
import { redactChanges } from "../../inventory/devices/import/redact-changes.ts";
import { canonicalJson } from "../../../graph/canonical-json.ts";
import { committedBody } from "../../../graph/journal/stored-body.ts";
import { isStoreError } from "../../../graph/store-error.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { DataTree } from "../../../model/tree.ts";
import type { PlanSection } from "../../../plan/documents/plan-document.ts";
import type { DesiredDevice, DesiredState, RevisionBody, Setter } from "../../../services/desired-state.ts";
import { type ImportReport, affectedServices, importReport } from "../../../services/ownership/import-report.ts";
import { type ObservedDevice, observeChange } from "../../../services/ownership/observe-change.ts";
import { schemasFor } from "../../inventory/compile-context.ts";
import { narrowState, stateFor } from "../../../services/put/narrow-state.ts";
import { treeOfContent } from "../../../graph/documents/content-trees.ts";
import { canonicalText, readFormat, readObservation } from "../../../graph/documents/typed-documents.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import {
  type TakenConfiguration,
  configurationToImport,
  isDesired,
  learnFromRevision,
  redacted,
} from "../../inventory/devices/import/imported-changes.ts";
import { type ImportDrift, importDrift, withUnfitNodes } from "../../inventory/devices/import/import-drift.ts";
import { noteImportedGoal } from "../../inventory/devices/import/imported-goal.ts";
import { DRIFT, IMPORTED, NO_DRIFT, recordCondition, seenRevision } from "../../inventory/devices/record-condition.ts";
import { acceptAllBut, acceptUnmanaged, acceptedUnmanaged } from "../../inventory/devices/accepted-unmanaged.ts";
import { recordReach } from "../../inventory/devices/reach.ts";
import { SizeGate } from "../../inventory/devices/import/size-gate.ts";
import { inGroups } from "../../base/in-groups.ts";
import { RefusedError } from "../../base/refused-error.ts";
import { loadList } from "../../../graph/documents/stored-list.ts";
import { createMutex } from "../../../graph/mutex.ts";
import { type UnsentLinks, withUnsentStatuses } from "../../../services/ownership/unsent-nodes.ts";
import { deviceChange } from "../../delivery/changes/unsent-nodes.ts";
import type { AcceptedSection } from "../../../contract/planned-devices.ts";
import { admit } from "../../delivery/plans/guards.ts";
import { desiredItemsFor, recordRestoring, recordUncompared } from "../../inventory/devices/lifecycle/replacement.ts";
import { fileOf } from "../../../services/instance-details.ts";
import { readWholeContent } from "../../../codec/json/content-reader.ts";
import { type FirstNodes, firstNodes } from "../../inventory/devices/import/first-nodes.ts";
import { nodeCount } from "../../../graph/baseline/columns.ts";
import { presentObservation, updateIfPossible } from "../../inventory/dialects/update-dialect.ts";
import { forgetGuessedOrders } from "../../inventory/devices/behaviour/stored-behaviour.ts";
import { OvertakenError } from "../../intent/defects/outside-errors.ts";
import { pendingRefusal } from "./pending-refusal.ts";

/** Of the configurations that are imported at once: about 20 of 10,000 leafs. An import holds some 50 bytes for each. */
const MAX_IMPORTED_CHARACTERS = 4 * 1024 * 1024;

export function observationSteps(
  context: ServerContext,
): Pick<
  GraphActivities,
  "importObservation" | "compileAccept" | "recordFailedImport" | "recordReach" | "recordSyncState"
> {
  const imports = new SizeGate(MAX_IMPORTED_CHARACTERS);
  return {
    async importObservation(given) {
      // The read may be older than a restart that changed the dialect.
      const isUpdated = await updateIfPossible(context, given.device);
      const request = isUpdated
        ? { ...given, observation: await presentObservation(context, given.observation) }
        : given;
      const document = await readObservation(context.read, request.observation);
      const text = await context.read(document.content);
      return imports.run(text.length, () => importRead(context, request, { document, text }));
    },

    async compileAccept({ plan, devices: listed }) {
      const devices = await loadList(context.store, listed);
      const now = await desiredNow(context.store);
      const state = await stateFor(
        now,
        devices.map((each) => each.device),
        [],
      );
      const observed = await inGroups(devices, (each) => acceptedDevice(context, state, each));
      const accepted = await bodyOfObservation(context, state, observed, { kind: "accept", plan });
      const proposal = { body: accepted, explanations: [], devices: [], wishes: [] };
      const { body } = (await admit(context, { state, proposal })).proposal;
      const digest = await context.store.documents.put(canonicalText(body));
      return {
        proposal: digest,
        body: digest,
        devices: body.devices.map((each) => each.device),
        services: [],
        empty: changesNothing(body),
      };
    },

    async recordFailedImport({ device, message }) {
      await recordCondition(context.store, {
        id: device,
        type: IMPORTED,
        status: "false",
        reason: "ImportFailed",
        message,
      });
    },

    recordReach: ({ device, failure }) => recordReach(context, device, failure),

    async recordSyncState({ device, inSync, revision: checked, observation, scopeReport, isWatch }) {
      const revision = isWatch === true ? await recordedRevision(context.store, device, checked) : checked;
      if (inSync === "yes" || (await acceptedUnmanaged(context.store, device)) === undefined)
        await acceptUnmanaged(context.store, device, scopeReport);
      await recordScope(context.store, device, scopeReport);
      const result = inSync === "yes" ? NO_DRIFT : DRIFT;
      const isRepeat =
        isWatch === true && inSync === "yes" && (await isRecordedInSync(context.store, device, revision));
      await recordComparison(context, { id: device, ...result, revision, observation }, { isRepeat });
    },
  };
}

/**
 * The revision of the last result, if the device's desired configuration is still the same. Otherwise every change of
 * another device would make each periodic check write to the journal.
 */
async function recordedRevision(store: GraphStore, device: string, checked: number): Promise<number> {
  const last = await store.condition({ kind: "device", id: device }, "InSync");
  return last?.describes === "current" ? Math.min(checked, last.revision ?? checked) : checked;
}

/** Reads of an unchanged device can differ, as the ciphertexts of FortiOS do, and each would grow the journal. */
async function isRecordedInSync(store: GraphStore, device: string, revision: number): Promise<boolean> {
  const last = await store.condition({ kind: "device", id: device }, "InSync");
  if (last?.observation === undefined) return false;
  return last.status === "true" && last.reason === NO_DRIFT.reason && last.revision === revision;
}

interface StoredRead {
  readonly document: ObservationDocument;
  /** Of its content. */
  readonly text: string;
}

async function importRead(
  context: ServerContext,
  { submission, device, observation, actor, mode, empty, desired }: Parameters<GraphActivities["importObservation"]>[0],
  read: StoredRead,
): Promise<ImportOutcome> {
  const { scope, ...running } = await observedDevice(context, device, observation, read);
  const keeps = desired === "keep";
  if (running.items.length === 0 && empty === "refuse" && !keeps) {
    return {
      kind: "failed",
      device,
      code: "EmptyConfiguration",
      message: `the device has no configuration${scope.scopeReport === undefined ? "" : " in the managed scope"}; to import it anyway, use --allow-empty`,
      ...scope,
    };
  }
  const key = `import/${submission}/${device}`;
  const request: ImportRun = { mode, commit: { key, actor, cause: { kind: "import", submission, observation } } };
  const stored = desired === undefined ? await context.store.desiredDevice(device) : undefined;
  const drift = stored && (await importDrift(context, stored, { ...running, ...scope }));
  if (drift !== undefined) return importBesideDrift(context, { ...running, scope }, drift, request);
  const observed = keeps ? await withDesiredItems(context, running) : running;
  const takesModules = keeps || (stored !== undefined && stored.moduleSet !== running.moduleSet);
  const change = await importUnlessPending(context, observed, takesModules ? "modules" : "running", request);
  if ("kind" in change) return { ...change, ...scope };
  const { before, body, recorded } = change;
  const unchanged = changesNothing(body);
  const { content, items, columns, moduleSet } = observed;
  const count = columns === undefined ? items.length : nodeCount(columns);
  if (recorded !== undefined && content !== undefined)
    await noteImportedGoal(context.currentGoals, { before, body, revision: recorded, moduleSet, content, items });
  const revision = recorded ?? (await context.store.currentRevision());
  if (mode === "record" && keeps) {
    if (!unchanged) await recordUncompared(context.store, device, "not compared since its modules changed");
    await recordImported(context.store, device);
    await recordRestoring(context.store, device, running.items);
  } else if (mode === "record") {
    await learnFromRevision(context, body);
    await forgetGuessedOrders(context.store, device);
    await recordImport(context, { device, observation, revision, unchanged });
    await acceptUnmanaged(context.store, device, scope.scopeReport);
    await recordScope(context.store, device, scope.scopeReport);
  }
  if (unchanged) return { kind: "unchanged", device, items: count, ...scope };
  const [schema, record] = [await context.schemaOf(observed.moduleSet), await context.device(device)];
  const listed = importReport(before, schema, body);
  const report = columns === undefined ? listed : { ...listed, totals: { ...listed.totals, added: count } };
  const profile = context.profileOf(record);
  const isWritten = !keeps && isWritable(profile.shell);
  const unrestorable = isWritten
    ? unrestorableLines(running.shown ?? treeOfContent(schema, read.text), before.items)
    : [];
  return {
    kind: "imported",
    ...(unrestorable.length > 0 && { unrestorable: unrestorable.length }),
    ...(before.items.size === 0 && guessesSecrets(profile) && { secretsGuessedBy: profile.name }),
    device,
    revision,
    items: count,
    changed: report.totals.added + report.totals.changed,
    removed: report.totals.removed + report.totals.unfit,
    retyped: report.totals.retyped,
    unfit: report.totals.unfit,
    affectedServices: affectedServices(report),
    evidence: report.evidence.length,
    report: await storeReport(context, observed, { ...report, ...(unrestorable.length > 0 && { unrestorable }) }),
    ...scope,
  };
}

/** Takes the device's modules and newly readable nodes, and keeps the rest of its desired configuration. */
async function importBesideDrift(
  context: ServerContext,
  { device, observation, moduleSet, scope }: TypedObservation & { readonly scope: ScopeSummary },
  drift: ImportDrift,
  request: ImportRun,
): Promise<ImportOutcome> {
  const { store } = context;
  const { items, unmanaged } = drift;
  const observed = { device, observation, moduleSet, items };
  const change = await importUnlessPending(context, observed, "modules", request);
  if ("kind" in change) return { ...change, ...scope };
  const { before, body, recorded } = change;
  const revision = recorded ?? (await store.currentRevision());
  if (request.mode === "record") {
    await learnFromRevision(context, body);
    await acceptAllBut(context, { device, moduleSet, ...scope }, unmanaged);
    await recordScope(store, device, scope.scopeReport);
    await recordComparison(context, { id: device, ...DRIFT, revision, observation });
    await recordImported(store, device);
  }
  const taken = importReport(before, await context.schemaOf(moduleSet), body);
  const report = { ...withUnfitNodes(drift.report, taken), ...(unmanaged.length > 0 && { unmanaged }) };
  const counts = {
    revision,
    changed: taken.totals.added + taken.totals.changed,
    unfit: report.totals.unfit,
    affectedServices: affectedServices(report),
  };
  return {
    kind: "drift",
    device,
    differences: drift.differences,
    ...(!changesNothing(body) && { imported: counts }),
    report: await storeReport(context, observed, report),
    ...scope,
  };
}

interface ImportRun {
  readonly mode: "record" | "preview";
  readonly commit: Omit<Parameters<GraphStore["commitRevision"]>[0], "body">;
}

async function importUnlessPending(
  context: ServerContext,
  observed: TypedObservation,
  source: "running" | "modules",
  { mode, commit }: ImportRun,
): Promise<ImportChange | Extract<ImportOutcome, { readonly kind: "failed" }>> {
  const message = await pendingRefusal(context.store, observed, source);
  if (message !== undefined) return { kind: "failed", device: observed.device, code: "ChangePending", message };
  return mode === "preview" ? changeOfImport(context, commit.key, observed) : recordedChange(context, observed, commit);
}

/** Redacts its secrets, and adds the file of each service. */
async function storeReport(
  context: ServerContext,
  { device, moduleSet }: TypedObservation,
  report: ImportReport,
): Promise<string> {
  const schema = await context.schemaOf(moduleSet);
  const record = await context.device(device);
  const changes = redactChanges(report.changes, schema, (node, text) => context.isSecret(record, node, text));
  const byName = new Map((await context.store.services()).map((each) => [each.name, each]));
  const services = report.services.map((each) => ({ ...each, ...fileOf(byName.get(each.service)) }));
  return context.store.documents.put(canonicalJson({ ...report, changes, services }));
}

interface RecordedImport {
  readonly device: string;
  readonly observation: string;
  readonly revision: number;
  readonly unchanged: boolean;
}

/** An unchanged import keeps a current `InSync` condition. */
async function recordImport(context: ServerContext, { device, observation, revision, unchanged }: RecordedImport) {
  const { store } = context;
  const condition = await store.condition({ kind: "device", id: device }, "InSync");
  const isRepeat = unchanged && condition?.status === "true" && condition.describes === "current";
  // Revisions after the last one that changed this device are the same for it.
  const seen = unchanged ? await store.newestRevision({ kind: "device", id: device }) : revision;
  const result = { status: "true", reason: "Imported", message: "as observed" } as const;
  await recordComparison(context, { id: device, ...result, revision, observation }, { isRepeat, seen });
  await recordImported(store, device);
}

async function recordImported(store: GraphStore, device: string): Promise<void> {
  await recordCondition(store, {
    id: device,
    type: IMPORTED,
    status: "true",
    reason: "Imported",
    message: "the last import succeeded",
  });
}

/** The desired configuration in place of the running one, typed by the modules of the read. */
async function withDesiredItems(context: ServerContext, running: TypedObservation): Promise<TypedObservation> {
  const { device, observation, moduleSet } = running;
  const desired = await context.imported(await context.device(device));
  return { device, observation, moduleSet, items: desiredItemsFor(desired, await context.schemaOf(moduleSet)) };
}

interface ImportChange {
  readonly before: DesiredDevice;
  readonly body: RevisionBody;
  /** Undefined if no revision was recorded. */
  readonly recorded: number | undefined;
  /** The revision that it was computed from. */
  readonly base?: number;
}

function changesNothing({ devices, statuses }: RevisionBody): boolean {
  return devices.length === 0 && statuses.length === 0;
}

const ATTEMPTS = 50;

/** Retries take turns: imports that change the status of one service would otherwise keep making each other stale. */
const staleImports = createMutex();

/** Records the changes of an import, if any. They are computed again if a service status changed meanwhile. */
async function recordedChange(
  context: ServerContext,
  observed: TypedObservation,
  commit: ImportRun["commit"],
): Promise<ImportChange> {
  const record = async (): Promise<ImportChange> => {
    const change = await changeOfImport(context, commit.key, observed);
    if (changesNothing(change.body)) return change;
    const { revision } = await context.store.commitRevision({
      ...commit,
      body: change.body,
      columns: observed.columns,
      statusesAt: change.base,
    });
    return { ...change, recorded: revision };
  };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await (attempt === 1 ? record() : staleImports.run(record));
    } catch (error) {
      if (attempt === ATTEMPTS || !isStoreError(error, "stale-basis")) throw error;
    }
  }
}

/** A retry of a recorded import returns the recorded changes. Comparing again would report the device as unchanged. */
async function changeOfImport(context: ServerContext, key: string, observed: TypedObservation): Promise<ImportChange> {
  const { store, read } = context;
  const { device } = observed;
  const earlier = Number((await store.answerTo("revision", key)) ?? 0);
  const recorded = earlier === 0 ? undefined : await store.revision(earlier);
  if (recorded !== undefined) {
    const before = earlier === 1 ? undefined : await store.desiredDevice(device, { revision: earlier - 1 });
    return {
      before: before ?? (await emptyDevice(context, device)),
      body: await committedBody(await read(recorded.body)),
      recorded: earlier,
    };
  }
  const state = await stateWith(context, [observed]);
  const before = state.devices.get(device) ?? (await emptyDevice(context, device));
  // The activity's retry reads all nodes.
  if (observed.columns && before.moduleSet !== "") throw new OvertakenError(`${before.name} was imported meanwhile`);
  return {
    before,
    body: await bodyOfObservation(context, state, [observed], { kind: "import" }),
    recorded: undefined,
    base: state.revision,
  };
}

type TypedObservation = ObservedDevice &
  FirstNodes &
  Pick<TakenConfiguration, "isExcluded"> & {
    readonly moduleSet: string;
    /** The running configuration, for an import. */
    readonly shown?: DataTree;
    /** Digest of the running configuration, if exactly its nodes are imported. */
    readonly content?: string;
  };

/** One tree at a time dies in the young generation. */
const firstImports = createMutex();

async function observedDevice(
  context: ServerContext,
  device: string,
  observation: string,
  { document, text }: StoredRead,
): Promise<TypedObservation & { readonly scope: ScopeSummary }> {
  const schema = await context.schemaOf(document.moduleSet);
  const seen = await seenRevision(context.store, device);
  const { scopeReport, moduleSet, content } = document;
  const { unmanaged = [] } = (await readScopeReport(context.store, scopeReport)) ?? {};
  const desired = await context.store.desiredDevice(device);
  const scope = scopeReport === undefined ? {} : { scopeReport, unmanaged: unmanaged.length };
  const read = { scope, device, observation, moduleSet, ...(seen !== undefined && { seen }) };
  const parse = (): DataTree => readWholeContent(schema, text) ?? treeOfContent(schema, text);
  if (desired === undefined) return { ...read, content, ...(await firstImports.run(() => firstNodes(parse()))) };
  const shown = parse();
  const items = itemsOf(shown);
  const { tree, ...taken } = isDesired(desired, moduleSet, items)
    ? { tree: shown }
    : await configurationToImport(context, document, shown, unmanaged);
  return { ...taken, ...read, shown, ...(tree === shown ? { items, content } : { items: itemsOf(tree) }) };
}

/**
 * The desired configuration after a plan accepts drift. Refused if it changed since the section was planned, because
 * nobody would have reviewed the result.
 */
async function acceptedDevice(
  context: ServerContext,
  state: DesiredState,
  { device, section, observation, accepted }: AcceptedSection,
): Promise<TypedObservation> {
  const desired = state.devices.get(device);
  if (desired === undefined) throw new RangeError(`no state of device ${device}`);
  const { goalBefore } = JSON.parse(await context.read(section)) as Pick<PlanSection, "goalBefore">;
  if ((await context.desiredGoal(desired)) !== goalBefore) {
    throw new RefusedError(
      `the desired configuration of ${desired.name} changed during planning; create the plan again`,
      [],
      FailureType.stale,
    );
  }
  const { put, remove } = await readFormat<WishDocument>(context.read, accepted, "tenure-wish/1");
  const seen = await seenRevision(context.store, device);
  return {
    ...{ device, observation, moduleSet: desired.moduleSet },
    ...(seen === undefined ? {} : { seen }),
    // Made when asked for: the nodes of every device of a plan do not fit into memory.
    get items() {
      const items = new Map(Array.from(desired.items, ([path, each]) => [path, each.item]));
      for (const path of remove) items.delete(path);
      for (const item of put) items.set(item.path, item);
      return [...items.values()];
    },
  };
}

/** The state that an observation changes; a device without an import yet starts empty and without a module set. */
async function stateWith(context: ServerContext, observed: readonly TypedObservation[]): Promise<DesiredState> {
  const state = await narrowState(
    await desiredNow(context.store),
    observed.map((each) => each.device),
    [],
  );
  const devices = new Map(state.devices);
  for (const { device } of observed) if (!devices.has(device)) devices.set(device, await emptyDevice(context, device));
  return { ...state, devices };
}

async function emptyDevice(context: ServerContext, device: string): Promise<DesiredDevice> {
  const { name } = await context.device(device);
  return { device, name, moduleSet: "", items: new Map(), links: [] };
}

async function bodyOfObservation(
  context: ServerContext,
  state: DesiredState,
  observed: readonly TypedObservation[],
  setBy: Setter,
): Promise<RevisionBody> {
  const others = new Map([...state.devices].filter(([id]) => !observed.some(({ device }) => device === id)));
  const schemas = new Map(await schemasFor(context, { ...state, devices: others }));
  for (const { device, moduleSet } of observed) schemas.set(device, await context.schemaOf(moduleSet));
  const body = observeChange(state, schemas, observed, { setBy });
  const exclusions = new Map(observed.map(({ device, isExcluded }) => [device, isExcluded]));
  const evidence = body.evidence.filter(({ device, path }) => exclusions.get(device)?.(path) !== true);
  const unsent: UnsentLinks = new Map();
  for (const { device, shown } of observed) {
    if (state.devices.get(device)?.links.length === 0) continue;
    const none = { device, moduleSet: undefined, put: [], remove: [], putLinks: [], removeLinks: [] };
    const writes = body.devices.find((each) => each.device === device) ?? none;
    unsent.set(device, (await deviceChange(context, { state, schemas }, writes)).unsentLinks(shown));
  }
  return {
    ...withUnsentStatuses(state, body, unsent, setBy.kind === "import" ? "begin-and-end" : "end-only"),
    evidence: await redacted(context, schemas, evidence),
  };
}
