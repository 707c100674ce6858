/** `tenure pull` and `tenure load --into`: gives the pull its sources. Makes no plan and no revision. */
import type { PullRequest, PulledFiles } from "../../../contract/api/pulls/routes.ts";
import { appliedTo } from "../../base/stored/origins.ts";
import { type Result, ok } from "../../../model/diagnostic.ts";
import { sortNaturally } from "../../../model/natural-order.ts";
import { breathe } from "../../../runtime/in-turns.ts";
import type { ServiceState } from "../../../services/desired-state.ts";
import type { Submission } from "../../../services/documents/documents.ts";
import { type PresentInputs, outputReason } from "../../../services/inputs/outdated.ts";
import { contradictedEdits } from "../../../services/pull/contradicted-edits.ts";
import type { NamedText, PullNote, PullSources, TrialPut } from "../../../services/pull/pull-sources.ts";
import { pull } from "../../../services/pull/pull.ts";
import { put } from "../../../services/put/put.ts";
import type { CacheContext } from "../../base/caches.ts";
import { RequestError } from "../../base/request-error.ts";
import { readFiles } from "../../base/stored/read-files.ts";
import { readDocuments } from "../../delivery/changes/put-documents.ts";
import { presentState } from "../../delivery/changes/put-state.ts";
import { providerConfigs } from "../../intent/changes/provider-configs.ts";
import { discoveryTargets } from "../../intent/services/discovery.ts";
import { readPresentInputs } from "../../intent/services/lifecycle/outdated-services.ts";
import { desiredNow } from "../../inventory/devices/current-desired.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { withoutEarlierPull } from "./earlier-pull.ts";
import { heldIn } from "./held-devices.ts";
import { compareWithLastApplied, storedText } from "./last-applied.ts";
import { compileLoad, goalAfter, presentGoal } from "./pull-goals.ts";
import { type Moment, presentMoment } from "./pull-moment.ts";
import { originOf, servicesOf } from "./pull-origin.ts";
import { type OnProgress, withProgress } from "./pull-progress.ts";
import { unlessRefused } from "./unless-refused.ts";

export async function pulledDocuments(
  { caches }: CacheContext,
  { files }: Pick<PullRequest, "files">,
): Promise<Submission> {
  const read = await readFiles(caches, files);
  if (read.kind === "ok") return read.value;
  const message = "the files are invalid; none was changed";
  throw new RequestError(400, { code: "Refused", message, diagnostics: read.diagnostics });
}

interface Caller {
  readonly actor: string;
  readonly onProgress: OnProgress;
}

export async function pullFiles(server: ServerContext, request: PullRequest, caller: Caller): Promise<PulledFiles> {
  const moment = await presentMoment(server);
  if (request.load !== undefined) return pullAt(moment, request, caller);
  const documents = await pulledDocuments(server, request);
  const { store } = moment.context;
  const origin = originOf(store, request, documents, await (await desiredNow(store)).services());
  const real = {
    ...request,
    origin,
    directory: request.directory ?? "",
    otherPaths: request.otherPaths ?? [],
    documents,
  };
  return withoutEarlierPull(moment, real, (files) => pullAt(moment, { ...request, files: [...files] }, caller));
}

async function pullAt(
  { context, revision, held: allHeld }: Moment,
  request: PullRequest,
  { actor, onProgress }: Caller,
): Promise<PulledFiles> {
  const { files, otherPaths = [], isCommitted = false } = request;
  const documents = await pulledDocuments(context, request);
  const { store } = context;
  const now = await desiredNow(store);
  const present = await readPresentInputs(store, now);
  const all = await now.services();
  const origin = originOf(store, request, documents, all);
  const services = servicesOf(origin, documents, all);
  const load = request.load && (await compileLoad(context, request.load, actor));
  const wanted = load?.devices ?? [...new Set(services.flatMap(({ targets }) => targets))];
  const directory = { origin, isCommitted, documents, services, definitions: await now.definitions(), present };
  const held = heldIn(allHeld, directory, load?.devices ?? []);
  const devices = wanted.filter((id) => !held.devices.has(id));
  const { newer, edited } = await compareWithLastApplied(context, directory);
  const goal = presentGoal(context, services, await discoveryTargets(context));
  const sources: PullSources = {
    ...(load === undefined ? { goal } : { goal: goalAfter(context, goal, load, revision), before: goal }),
    inventory: present.inventory.devices,
    devices,
    taken: all.map(({ name }) => name),
    frozen: frozenServices(services, held.services, present),
    storedText: (service) => storedText(store, service, present),
    tryPut: (texts, removed) => tryPut(context, texts, removed),
    newer: newer.filter(({ kind, name }) => (kind === "service" ? !held.services.has(name) : held.devices.size === 0)),
    edited,
    providerConfigs: await providerConfigs(now),
    breathe,
  };
  const pulled = await pull({ files, documents, otherPaths }, withProgress(sources, onProgress));
  const isStatable = load !== undefined && pulled.notes.length === 0;
  const contradicted = isStatable ? await contradictedEdits({ files, documents, otherPaths }, sources, load) : ok([]);
  const nameOf = (id: string): string => present.inventory.device(id)?.name ?? id;
  const heldNotes = [...held.devices].flatMap(([id, procedure]) =>
    load?.devices.includes(id) === false ? [] : heldNote(nameOf(id), procedure),
  );
  const own = new Set(services);
  const compared = new Set(devices);
  const others = all.filter(
    (each) => !own.has(each) && each.details?.origin === undefined && each.targets.some((id) => compared.has(id)),
  );
  return {
    revision,
    origin,
    ...(appliedTo(store, [origin]).length > 0 && { needsCommit: true }),
    devices: sortNaturally(devices.map(nameOf), String),
    files: pulled.files,
    notPulled: [...pulled.notes, ...(contradicted.kind === "ok" ? contradicted.value : []), ...heldNotes],
    rest: pulled.rests.map(({ device, rest }) => ({
      device,
      nodes: rest.map(({ path, reason, values }) => ({ path, reason, values })),
    })),
    otherServices: others.map(({ name }) => name),
    warnings: [...(load?.warnings ?? []), ...uncheckedWarnings(contradicted)],
  };
}

function uncheckedWarnings(result: Result<unknown>): readonly string[] {
  if (result.kind === "ok") return [];
  const cause = result.diagnostics[0]?.message ?? "";
  return [
    `check that no edit of the files contradicts this load. Tenure cannot try the edits that are not applied yet: ${cause}`,
  ];
}

function heldNote(device: string, procedure: string): PullNote {
  const message = `procedure ${procedure} may have temporary changes on it. Repeat this after the procedure has ended`;
  return { reason: "held", subject: device, message };
}

/** Adapting an outdated service to its devices would undo the change of a variable or label that is still to be applied. */
function frozenServices(
  services: readonly ServiceState[],
  held: ReadonlySet<string>,
  present: PresentInputs,
): ReadonlyMap<string, string> {
  const frozen = new Map<string, string>();
  for (const service of services) {
    const reason = outputReason(service, present);
    if (reason !== undefined) frozen.set(service.name, `it is outdated (${reason.message}). Put the directory first`);
    if (held.has(service.name)) frozen.set(service.name, "a procedure holds one of its devices");
  }
  return frozen;
}

function tryPut(
  context: ServerContext,
  files: readonly NamedText[],
  pruned: readonly string[],
): Promise<Result<TrialPut>> {
  return unlessRefused(async () => {
    const read = await readDocuments(context, { format: "tenure-submission/1", files, repair: false }, {});
    const documents = { ...read, pruned };
    return await put(documents, presentState(context, documents, { driftOf: noDrift }));
  });
}

function noDrift(): Promise<{ readonly services: ReadonlySet<string>; readonly reason: "drift" }> {
  return Promise.resolve({ services: new Set(), reason: "drift" });
}
