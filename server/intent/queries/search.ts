/** `GET /v1/search`. It counts every match and keeps the closest. */
import { QUERY_LIMITS } from "../../../analysis/query/limits.ts";
import { type Gap, type QueryModel, unmanagedGaps } from "../../../analysis/query/subject.ts";
import { unreadLineGaps } from "../../../analysis/query/unread-lines.ts";
import type { Found, FoundNode } from "../../../analysis/search/node-search.ts";
import { type FoundParameter, searchParameters } from "../../../analysis/search/parameter-search.ts";
import {
  type DeviceMatches,
  type Searches,
  searchItems,
  searchVersion,
  searchesOf,
} from "../../../analysis/search/search-device.ts";
import { type TextMatcher, textMatcher } from "../../../analysis/search/text-matcher.ts";
import { type VlanPorts, searchedVlan, vlanPorts, withPorts } from "../../../analysis/search/vlan-search.ts";
import type { SearchQuery } from "../../../contract/api/queries/requests.ts";
import type { DeviceNote, SearchResult } from "../../../contract/api/queries/views.ts";
import type { DeviceRecord } from "../../../graph/journal/device-record.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { workingOn } from "../../../model/error-subject.ts";
import { getOrCreate } from "../../../model/grouped.ts";
import { compareNatural, sortNaturally } from "../../../model/natural-order.ts";
import type { Steps } from "../../../model/steps.ts";
import type { ScopeReport } from "../../../plan/device/scope/scope-report.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import { breathe, inTurns } from "../../../runtime/in-turns.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import { deviceScope } from "../../inventory/devices/import/device-scope.ts";
import { RequestError } from "../../base/request-error.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { hiddenParameters } from "../services/hidden-parameters.ts";
import { type Fleet, fleetAt } from "./fleet-at.ts";
import { ownersOf } from "./query-rows.ts";
import { driftNotes } from "./run-query.ts";
import { damage, deviceReads, runningFleet } from "./running-fleet.ts";
import { notImported, scanFleet } from "./scan-fleet.ts";
import { columnFilters } from "./search-filters.ts";

const MAX_TEXT = 1000;
const DEVICES_A_READ = 20;

interface Candidate {
  readonly device: DeviceRecord;
  /** Undefined if the device cannot be searched. */
  readonly steps: Steps<DeviceMatches> | undefined;
  readonly unread: readonly Gap[];
}

interface Run {
  readonly fleet: Fleet;
  readonly matcher: TextMatcher;
  readonly limit: number;
  readonly checkTime: () => void;
}

export async function search(
  context: ServerContext,
  { text, devices, limit, running }: SearchQuery,
  seconds: number = QUERY_LIMITS.seconds,
): Promise<SearchResult> {
  const deadline = performance.now() + seconds * 1000;
  const checkTime = (): void => {
    if (performance.now() < deadline) return;
    const message = `the search took more than ${String(seconds)} s`;
    throw new RequestError(400, {
      code: "query-limit",
      message,
      remedy: "select fewer devices, or give a longer text",
    });
  };
  const fleet =
    running === "true" ? await runningFleet(context, devices) : await fleetAt(context, devices, {}, { isPast: false });
  const run = { fleet, matcher: textMatcher(text), limit, checkTime };
  const selected = devices === undefined ? undefined : new Set(fleet.devices.map(({ record }) => record.id));
  return {
    revision: fleet.revision,
    kind: run.matcher.kind,
    vlan: searchedVlan(text),
    devices: fleet.devices.length,
    reads: deviceReads(fleet),
    ...(await searchDevices(context.store, run)),
    ...(fleet.isRunning ? { totalParameters: 0, parameters: [] } : await searchServices(context, run, selected)),
  };
}

async function searchDevices(
  store: GraphStore,
  run: Run,
): Promise<Pick<SearchResult, "answered" | "total" | "rows" | "notes">> {
  const { fleet, matcher, limit, checkTime } = run;
  const ports = await portsByDevice(store, run);
  const { revision } = fleet;
  const closest = new Closest<FoundNode & { readonly device: DeviceRecord }>(limit);
  const drift = await driftNotes(store, fleet);
  const notes: DeviceNote[] = [];
  let answered = 0;
  const all = fleet.isRunning ? versions(fleet, matcher) : candidates(store, fleet, matcher);
  for await (const { device, steps, unread } of all) {
    checkTime();
    if (steps === undefined) {
      notes.push(...unread.map((gap) => ({ device: device.name, ...gap })));
      continue;
    }
    answered += 1;
    const matches = await workingOn({ devices: [device.name] }, () => inTurns(steps, checkTime));
    const { found, gaps } = withPorts(matches, ports.get(device.id));
    closest.add(found, (kept) => sortNaturally(kept, ({ path }) => path).map((each) => ({ ...each, device })));
    for (const gap of [...gaps, ...unread]) notes.push({ device: device.name, ...gap });
    const message = drift.get(device.id);
    if (message !== undefined) notes.push({ device: device.name, reason: "drifted", message });
  }
  const placed = closest.rows.map((each) => ({ ...each, node: { subtrees: [each.path] } }));
  const owners = await ownersOf(store, revision, placed);
  const rows = placed.map((each) => ({
    device: each.device.name,
    path: each.path,
    ...shown(each),
    owners: [...(owners.get(each) ?? [])].sort(compareNatural),
  }));
  return { answered, total: closest.total, rows, notes };
}

/** Empty unless the text names a VLAN. */
async function portsByDevice(
  store: GraphStore,
  { fleet, matcher, checkTime }: Run,
): Promise<ReadonlyMap<string, VlanPorts>> {
  const vlan = searchedVlan(matcher.text);
  const ports = new Map<string, VlanPorts>();
  if (vlan === undefined) return ports;
  for await (const answer of scanFleet(store, fleet, { kind: "Interface" }, { afterPause: checkTime }))
    ports.set(answer.device.record.id, vlanPorts(answer, vlan));
  return ports;
}

function scopeGaps(report: ScopeReport | undefined): readonly Gap[] {
  const { unmanaged = [], excludedModules = [], warnings = [] } = report ?? {};
  const messages = warnings.filter(({ code }) => code === "module-set-aside").map(({ message }) => message);
  if (excludedModules.length > 0)
    messages.push(`modules outside the managed model family are not searched: ${namesText(excludedModules, 3)}`);
  return [...unmanagedGaps(unmanaged), ...messages.map((message): Gap => ({ reason: "unmanaged", message }))];
}

function sharedSearches(matcher: TextMatcher): (model: QueryModel) => Searches {
  const known = new Map<QueryModel, Searches>();
  return (model) => getOrCreate(known, model, () => searchesOf(model, matcher));
}

/** Each device with its last version. */
async function* versions({ devices }: Fleet, matcher: TextMatcher): AsyncGenerator<Candidate> {
  const searchesFor = sharedSearches(matcher);
  for (const { record: device, model, running } of devices) {
    const data = await running?.load();
    if (data === undefined) continue;
    if (!("tree" in data)) {
      yield { device, steps: undefined, unread: [data] };
      continue;
    }
    const unread = [...scopeGaps(data.scope), ...data.gaps, ...unreadLineGaps(data.skipped, undefined, "all")];
    const deactivated = await data.loadDeactivated().catch((error: unknown) => void unread.push(damage(error)));
    yield { device, steps: model && searchVersion(searchesFor(model), data.tree, deactivated), unread };
  }
}

/** Each device with the desired items that may match or cannot be read. */
async function* candidates(
  store: GraphStore,
  { devices, revision }: Fleet,
  matcher: TextMatcher,
): AsyncGenerator<Candidate> {
  const searchesFor = sharedSearches(matcher);
  for (let start = 0; start < devices.length; start += DEVICES_A_READ) {
    const batch = devices.slice(start, start + DEVICES_A_READ);
    const filters = batch.flatMap(({ record, model }) =>
      model === undefined ? [] : [[record.id, columnFilters(searchesFor(model), matcher)] as const],
    );
    const items = await store.itemsWhere(new Map(filters), { revision });
    for (const { record: device, model } of batch) {
      const unread = model ? scopeGaps(await deviceScope(store, device.id)) : [notImported(revision)];
      yield { device, steps: model && searchItems(searchesFor(model), items.get(device.id) ?? []), unread };
    }
  }
}

async function searchServices(
  context: ServerContext,
  { fleet: { revision }, matcher, limit, checkTime }: Run,
  selected: ReadonlySet<string> | undefined,
): Promise<Pick<SearchResult, "totalParameters" | "parameters">> {
  const closest = new Closest<FoundParameter & { readonly service: string }>(limit);
  const hidden = await hiddenParameters(context);
  for (const service of sortNaturally(await context.store.services({ revision }), ({ name }) => name)) {
    if (selected !== undefined && !service.targets.some((id) => selected.has(id))) continue;
    await breathe();
    checkTime();
    const secretNames = await hidden(documentsOf(service), service.targets);
    const found = searchParameters(JSON.parse(service.parameters), secretNames, matcher);
    closest.add(found, (kept) => kept.map((each) => ({ ...each, service: service.name })));
  }
  const parameters = closest.rows.map((each) => ({ service: each.service, parameter: each.parameter, ...shown(each) }));
  return { totalParameters: closest.total, parameters };
}

function shown({ match, text }: Found): Pick<Found, "match" | "text"> {
  return { match, text: text.length > MAX_TEXT ? `${text.slice(0, MAX_TEXT)}..` : text };
}

/** The rows of the lowest ranks, within a rank in the order of their arrival. */
class Closest<Row extends Found> {
  total = 0;
  rows: readonly Row[] = [];
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  /** `rowsOf` gets only the matches that can still be among the closest. */
  add<Match extends Found>(found: readonly Match[], rowsOf: (kept: readonly Match[]) => readonly Row[]): void {
    this.total += found.length;
    const worst = this.rows[this.#limit - 1]?.rank ?? Infinity;
    const kept = found.filter(({ rank }) => rank < worst);
    if (kept.length > 0)
      this.rows = [...this.rows, ...rowsOf(kept)].sort((a, b) => a.rank - b.rank).slice(0, this.#limit);
  }
}
