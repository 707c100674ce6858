/** Compares the inputs that a plan's services were and are compiled from, and names the NetBox objects behind them. */
import type { GraphStore } from "../../../graph/store.ts";
import { compareText } from "../../../model/compare-text.ts";
import type { DeviceMetadata, Variable } from "../../../model/device-metadata.ts";
import { definedOf } from "../../../model/inventory/variables.ts";
import type { SourceChange, SourceObject } from "../../../plan/documents/source-change.ts";
import type { RevisionBody, ServiceState } from "../../../services/desired-state.ts";
import type { DeviceInputs } from "../../../services/instance-details.ts";
import type { InstanceContent } from "../../../services/ownership/instance-differences.ts";
import { differs } from "../../inventory/devices/inventory/device-changes.ts";
import { RequestError } from "../../base/request-error.ts";
import { devicePath, objectChanges } from "./object-changes.ts";
import { type Binding, type MetadataNames, readState, storedSources } from "./source-files.ts";
import { decidesTargets, isFromSource, selectedLabels } from "./ownership.ts";

type Origin = Binding & { readonly url: string };

/** `names` has the device names by id. */
export async function sourceChanges(
  store: GraphStore,
  { services }: Pick<RevisionBody, "services">,
  stored: ReadonlyMap<string, ServiceState>,
  names: ReadonlyMap<string, string>,
): Promise<readonly SourceChange[]> {
  const origins = await readOrigins(store);
  if (origins.size === 0) return [];
  return services
    .flatMap((after) => {
      const before = stored.get(after.name);
      if (after.kind !== "put" || before?.details?.inputs === undefined) return [];
      const [old, next] = [readsOf(before), readsOf(after)];
      const isRewritten = differs(documentOf(before), documentOf(after));
      const [written = [], rewritten] = [before, after].map(({ details }) => details?.inputs?.targets);
      return [...new Map([...old, ...next]).keys()].flatMap((id): readonly SourceChange[] => {
        const [origin, was, now] = [origins.get(id), old.get(id), next.get(id)];
        if (origin === undefined) return [];
        const about = {
          service: after.name,
          device: names.get(id) ?? id,
          url: `${origin.url}/${devicePath(origin.id)}`,
        };
        if (was === undefined || now === undefined) {
          if (differs(written, rewritten) || !decidesTargets(origin, written, now === undefined)) return [];
          const change = now === undefined ? "no longer selected" : "now selected";
          const mixed = isRewritten || selectedLabels(written).some((key) => !isFromSource(origin, "labels", key));
          return [{ ...about, objects: [{ kind: "device", url: about.url, change }], ...(mixed && { mixed }) }];
        }
        const { objects, hasOthers } = changedObjects(origin, was, now);
        return objects.length === 0 ? [] : [{ ...about, objects, ...((isRewritten || hasOthers) && { mixed: true }) }];
      });
    })
    .sort((a, b) => compareText(a.service, b.service) || compareText(a.device, b.device));
}

/** A damaged file is reported by its source, and must not stop other plans. */
async function readOrigins(store: GraphStore): Promise<ReadonlyMap<string, Origin>> {
  const origins = new Map<string, Origin>();
  for (const source of await storedSources(store)) {
    const state = await readState(store, source).catch((error: unknown) => {
      if (error instanceof RequestError) return undefined;
      throw error;
    });
    for (const binding of state?.bindings ?? [])
      if (state !== undefined && binding.device !== undefined)
        origins.set(binding.device, { ...binding, url: state.url });
  }
  return origins;
}

function documentOf({ definition, parameters, details }: InstanceContent): unknown {
  return { definition: definition.document, parameters, documents: details?.documents };
}

function readsOf({ targets, details }: InstanceContent): ReadonlyMap<string, DeviceInputs> {
  const read = new Map(details?.inputs?.metadata?.map((each) => [each.device, each]));
  return new Map(targets.map((device) => [device, read.get(device) ?? { device }]));
}

function changedObjects(
  origin: Origin,
  before: DeviceInputs,
  after: DeviceInputs,
): { readonly objects: readonly SourceObject[]; readonly hasOthers: boolean } {
  let hasOthers = before.name !== after.name || before.providerConfigRef !== after.providerConfigRef;
  const changed = (kind: keyof MetadataNames): readonly string[] => {
    const isWhole = kind === "labels" ? before.allLabels && after.allLabels : before.allVariables && after.allVariables;
    const [old, next] = [new Map(Object.entries(before[kind] ?? {})), new Map(Object.entries(after[kind] ?? {}))];
    // A name that only one of the compiles read has not changed, as far as is known.
    const all = [...new Map([...old, ...next]).keys()].filter(
      (name) => (isWhole === true || (old.has(name) && next.has(name))) && old.get(name) !== next.get(name),
    );
    hasOthers ||= all.some((name) => !isFromSource(origin, kind, name));
    return all.filter((name) => isFromSource(origin, kind, name));
  };
  const [labels, variables] = [changed("labels"), changed("variables")];
  const metadataOf = (read: DeviceInputs): DeviceMetadata => ({
    labels: valuesOf<string>(read.labels, labels),
    variables: valuesOf<Variable>(read.variables, variables),
  });
  const objects = objectChanges(origin.id, metadataOf(before), metadataOf(after)).map(
    ({ kind, name, path, fields, effect }) => ({
      kind,
      ...(name !== undefined && { name }),
      url: `${origin.url}/${path}`,
      change: effect ?? fields.map((field) => field.name).join(", "),
    }),
  );
  return { objects, hasOthers };
}

/** Inputs are recorded as JSON, with null for an absent one. */
function valuesOf<T>(
  read: Readonly<Record<string, string>> = {},
  names: readonly string[],
): Readonly<Record<string, T>> {
  const given = Object.entries(read).filter(([name]) => names.includes(name));
  return definedOf(
    Object.fromEntries(given.map(([name, text]) => [name, (JSON.parse(text) as T | null) ?? undefined])),
  );
}
