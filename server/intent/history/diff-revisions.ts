import type { DiffView, InstanceForm } from "../../../contract/api/history/diff.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import { itemsEqual } from "../../../model/item.ts";
import type { DesiredDevice, ServiceLink, ServiceState } from "../../../services/desired-state.ts";
import { linksEqual } from "../../../services/ownership/draft/device-draft.ts";
import { linkText } from "../../../services/ownership/link-index.ts";
import { deviceNames } from "../../inventory/devices/device-views.ts";
import { statusView } from "../services/service-views.ts";
import { instanceDifferences } from "../../../services/ownership/instance-differences.ts";
import { revisionOf } from "../../inventory/history/revision-query.ts";
import { linkMarks } from "../../../services/exclusive/link-marks.ts";
import { exclusionsEqual } from "../../../model/exclusive-list.ts";
import { documentsOf } from "../../../services/instance-details.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { hiddenParameters, redactedParameters } from "../services/hidden-parameters.ts";
import { hideNamed } from "../../../services/review/parameter-secrets.ts";
import { items } from "../../../services/review/stored-json.ts";
import { canonicalText, must } from "../../../graph/documents/typed-documents.ts";
import { treeFromItems } from "../../../codec/items.ts";
import type { DataTree } from "../../../model/tree.ts";
import { parseInstancePath } from "../../../model/paths/parse-path.ts";
import { isWithin, parentPathText } from "../../../model/path.ts";
import { changedLines } from "../../../plan/cli/changed-lines.ts";
import { idOf } from "../../../codec/cli/pattern.ts";
import { inDialectsOf } from "../../inventory/dialects/translate.ts";

interface Span {
  readonly from: number;
  readonly to: number;
}

/** Revision 0 is the empty state. Only the devices that changed in between are read. */
export async function diffRevisions(context: ServerContext, { from, to }: Span, mayExport = false): Promise<DiffView> {
  const { store } = context;
  await revisionOf(store, { revision: Math.max(from, to) });
  const names = await deviceNames(store);
  const name = (id: string): string => names.get(id) ?? id;
  let before = await servicesAt(store, from);
  let after = await servicesAt(store, to);
  const devices: DeviceDiff[] = [];
  for (const id of await writtenBetween(store, { from, to })) {
    const first = await store.desiredDevice(id, { revision: from });
    const second = await store.desiredDevice(id, { revision: to });
    // Lines are compared in the newer dialect.
    const newer = { devices: byId(from <= to ? second : first) };
    const was = await inDialectsOf(context, { devices: byId(first), services: before }, newer);
    const is = await inDialectsOf(context, { devices: byId(second), services: after }, newer);
    before = was.services;
    after = is.services;
    const old = was.devices.get(id);
    const now = is.devices.get(id);
    const diff = { ...diffDevice(name(id), old, now), moduleSets: diffModuleSets(name(id), first, second) };
    devices.push(await withLines(context, diff, old, now));
  }
  devices.sort((a, b) => compareText(a.device, b.device));
  const [hidden, redacted] = [await hiddenParameters(context), await redactedParameters(context, mayExport)];
  const services: DiffView["services"][number][] = [];
  for (const each of diffServices(before, after, name)) {
    const sides = [before, after]
      .flatMap((side) => side.get(each.service) ?? [])
      .filter(({ parameters }) => parameters !== "{}");
    const targets = sides.flatMap((side) => side.targets);
    const secretParameters = await hidden(sides.flatMap(documentsOf), targets);
    // Together and oldest first, so that equal secrets get the same number, in both directions.
    const ordered = (pair: readonly unknown[]): readonly unknown[] => (from <= to ? pair : [...pair].reverse());
    const both = hideNamed(
      ordered([each.before?.parameters, each.after?.parameters]),
      await redacted(sides.flatMap(documentsOf), targets),
    );
    const [was, is] = ordered(items(both.parameters));
    services.push({
      ...each,
      before: each.before && { ...each.before, parameters: was },
      after: each.after && { ...each.after, parameters: is },
      ...(secretParameters.length > 0 && { secretParameters }),
    });
  }
  return {
    from,
    to,
    moduleSets: devices.flatMap((each) => each.moduleSets),
    items: devices.flatMap((each) => each.items),
    links: devices.flatMap((each) => each.links),
    services,
    statuses: diffStatuses(before, after, names),
    definitions: await diffDefinitions(store, { from, to }),
  };
}

async function writtenBetween(store: GraphStore, { from, to }: Span): Promise<readonly string[]> {
  const [oldest, newest] = [Math.min(from, to), Math.max(from, to)];
  const written = new Set<string>();
  for (let last = newest; last > oldest;) {
    const page = await store.revisions({ from: oldest + 1, to: last });
    for (const revision of page) for (const device of revision.devices) written.add(device);
    last = (page.at(-1)?.revision ?? oldest + 1) - 1;
  }
  return [...written].sort();
}

type DeviceDiff = Pick<DiffView, "moduleSets" | "items" | "links"> & { readonly device: string };

async function withLines(
  context: ServerContext,
  diff: DeviceDiff,
  old: DesiredDevice | undefined,
  now: DesiredDevice | undefined,
): Promise<DeviceDiff> {
  const [moduleSet, other] = new Set([old, now].flatMap((side) => side?.moduleSet ?? []));
  if (moduleSet === undefined || other !== undefined || diff.items[0]?.path.startsWith(`/${idOf("")}`) !== true)
    return diff;
  const schema = await context.schemaOf(moduleSet);
  const treeOf = (side: DesiredDevice | undefined): DataTree =>
    must(
      "desired state",
      treeFromItems(
        schema,
        Array.from(side?.items.values() ?? [], ({ item }) => item),
      ),
    );
  const [before, after] = [treeOf(old), treeOf(now)];
  // The lines of a new or deleted block stand with its first item.
  const whole = new Set(diff.items.filter((each) => !each.before || !each.after).map(({ path }) => path));
  const items = diff.items.map((each) => {
    if (isWithin(parentPathText(each.path), whole)) return { ...each, lines: { context: [], before: [], after: [] } };
    const parsed = parseInstancePath(schema, each.path);
    return { ...each, lines: parsed.kind === "ok" ? changedLines(before, after, parsed.value.path) : undefined };
  });
  return { ...diff, items };
}

function byId(desired: DesiredDevice | undefined): ReadonlyMap<string, DesiredDevice> {
  return new Map(desired && [[desired.device, desired]]);
}

function diffModuleSets(
  device: string,
  old: DesiredDevice | undefined,
  now: DesiredDevice | undefined,
): DiffView["moduleSets"] {
  return old?.moduleSet === now?.moduleSet ? [] : [{ device, before: old?.moduleSet, after: now?.moduleSet }];
}

function diffDevice(
  device: string,
  old: DesiredDevice | undefined,
  now: DesiredDevice | undefined,
): Omit<DeviceDiff, "moduleSets"> {
  return {
    device,
    items: keysOf(old?.items, now?.items).flatMap((path) => {
      const [before, after] = [old?.items.get(path)?.item, now?.items.get(path)?.item];
      const isSame = before !== undefined && after !== undefined && itemsEqual(before, after);
      return isSame ? [] : [{ device, path, before, after }];
    }),
    links: diffLinks(device, old?.links ?? [], now?.links ?? []),
  };
}

export function diffLinks(device: string, old: readonly ServiceLink[], now: readonly ServiceLink[]): DiffView["links"] {
  const [before, after] = [byKey(old), byKey(now)];
  const found = keysOf(before, after).flatMap((key): DiffView["links"] => {
    const [was, is] = [before.get(key), after.get(key)];
    return was?.absent === is?.absent && exclusionsEqual(was?.exclusive, is?.exclusive)
      ? diffLink(device, was, is)
      : [...diffLink(device, was, undefined), ...diffLink(device, undefined, is)];
  });
  return [...found].sort((a, b) => compareText(a.path, b.path) || compareText(a.service, b.service));
}

function diffLink(device: string, was: ServiceLink | undefined, is: ServiceLink | undefined): DiffView["links"] {
  const link = is ?? was;
  if (link === undefined || (is !== undefined && linksEqual(was, is))) return [];
  const { path, service, relation } = link;
  const change = was === undefined ? "added" : is === undefined ? "removed" : "changed";
  return [{ device, path, service, relation, ...linkMarks(link), change, before: was?.value, after: is?.value }];
}

function byKey(links: readonly ServiceLink[]): ReadonlyMap<string, ServiceLink> {
  return new Map(links.map((link) => [linkText(link), link]));
}

type Services = ReadonlyMap<string, ServiceState>;

async function servicesAt(store: GraphStore, revision: number): Promise<Services> {
  return new Map((await store.services({ revision })).map((service) => [service.name, service]));
}

function diffServices(before: Services, after: Services, name: (id: string) => string): DiffView["services"] {
  return keysOf(before, after).flatMap((service): DiffView["services"] => {
    const [old, now] = [before.get(service), after.get(service)];
    const [was, is] = [instanceForm(old, name), instanceForm(now, name)];
    if (old === undefined || now === undefined) {
      return [{ service, change: old === undefined ? "added" : "removed", differs: [], before: was, after: is }];
    }
    const differs = instanceDifferences(old, now);
    return differs.length === 0 ? [] : [{ service, change: "changed", differs, before: was, after: is }];
  });
}

function instanceForm(service: ServiceState | undefined, name: (id: string) => string): InstanceForm | undefined {
  if (service === undefined) return undefined;
  const { definition, parameters, targets } = service;
  return { definition, parameters: JSON.parse(parameters) as unknown, targets: targets.map(name).sort() };
}

/** The status of an unchanged instance may differ too. */
function diffStatuses(before: Services, after: Services, names: ReadonlyMap<string, string>): DiffView["statuses"] {
  const view = (of: ServiceState | undefined) => (of === undefined ? undefined : statusView(of.status, names));
  return keysOf(before, after).flatMap((service) => {
    const [old, now] = [view(before.get(service)), view(after.get(service))];
    return canonicalText({ status: old }) === canonicalText({ status: now })
      ? []
      : [{ service, before: old, after: now }];
  });
}

async function diffDefinitions(store: GraphStore, { from, to }: Span): Promise<DiffView["definitions"]> {
  const at = async (revision: number) =>
    new Map(
      (await store.definitions({ revision })).map(({ name, version, document }) => [name, { version, document }]),
    );
  const [before, after] = [await at(from), await at(to)];
  return keysOf(before, after).flatMap((definition) => {
    const [old, now] = [before.get(definition), after.get(definition)];
    return old?.document === now?.document ? [] : [{ definition, before: old, after: now }];
  });
}

function keysOf(
  a: ReadonlyMap<string, unknown> | undefined,
  b: ReadonlyMap<string, unknown> | undefined,
): readonly string[] {
  return [...new Set([...(a?.keys() ?? []), ...(b?.keys() ?? [])])].sort(compareText);
}
