/** The services that are outdated because of a source. It is derived from stored data, so a crash loses nothing. */
import type { SourceNote } from "../../../../contract/api/sources/views.ts";
import { canonicalJson, digestOf } from "../../../../graph/canonical-json.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { ServiceState } from "../../../../services/desired-state.ts";
import { emptiedSelectorRemedy, emptiedSelectors } from "../../../../services/inputs/instance-targets.ts";
import type { InventoryDevice } from "../../../../services/inputs/inventory.ts";
import { type OutdatedReason, remedyCommand } from "../../../../services/inputs/outdated-reason.ts";
import { outdatedReasons } from "../../../../services/inputs/outdated.ts";
import { readPresentInputs, writtenTargets } from "../../../intent/services/lifecycle/outdated-services.ts";
import type { Binding } from "../../../intent/sources/source-files.ts";
import { decidesTargets, isFromSource } from "../../../intent/sources/ownership.ts";
import type { CacheContext } from "../../../base/caches.ts";

export interface DueServices {
  readonly services: readonly string[];
  /** Equal digests mean that a plan would make the same changes. */
  readonly changes: string;
  readonly notes: readonly SourceNote[];
}

type Devices = Awaited<ReturnType<GraphStore["devices"]>>;

/** `devices` are the present ones or, in a preview, those that the sync would store. */
export async function dueServices(
  context: CacheContext,
  bindings: readonly Binding[],
  devices: Devices,
): Promise<DueServices> {
  const { store } = context;
  const present = await readPresentInputs(store, {
    devices: () => Promise.resolve(devices),
    definitions: () => store.definitions(),
  });
  const byId = new Map(bindings.map((binding) => [binding.device, binding]));
  const byName = new Map(devices.map((device) => [device.name, { device, binding: byId.get(device.id) }]));
  const due = new Map<string, string>();
  const notes: SourceNote[] = [];
  for (const service of await store.services()) {
    const { name, revision, definition } = service;
    const targets = await writtenTargets(context, service);
    const reasons = outdatedReasons(service, present, targets).flatMap((reason) =>
      (reason.devices ?? [""]).map((device) => ({ reason, ...byName.get(device) })),
    );
    const own = reasons.filter(
      ({ reason, binding }) => binding !== undefined && isCause(binding, reason, targets ?? []),
    );
    const note = (message: string): number => notes.push({ service: name, kind: "left-out", message });
    for (const reason of new Set(own.map((each) => each.reason)))
      if (reason.remedy === "import") note(`${reason.message}. Run: ${remedyCommand(name, reason)}`);
    if (!own.some(({ reason }) => reason.remedy === "refresh")) continue;
    const refreshed = reasons.filter(({ reason }) => reason.remedy === "refresh");
    const inactive = inactiveDevices(service, refreshed, byName);
    const emptied = emptiedSelectors(service, targets, present);
    if (service.paused) note(`outdated, but paused. Run: tenure service resume ${name}`);
    else if (emptied.length > 0)
      note(`not planned, because no device matches ${emptied.join(" or ")}; ${emptiedSelectorRemedy(name)}`);
    else if (inactive.length > 0)
      note(
        `not planned, because that could contact ${namesText(inactive)}, which NetBox does not list as active. To plan it: tenure service refresh ${name}`,
      );
    else {
      const inputs = refreshed.map(({ reason, device }) => [
        reason.kind,
        reason.name ?? "",
        device?.id ?? "",
        ...inputOf(reason, device),
      ]);
      const document = present.definitions.get(definition.name)?.document;
      due.set(name, digestOf(canonicalJson({ revision, document, inputs })));
    }
  }
  const services = [...due.keys()].sort();
  return { services, changes: digestOf(canonicalJson(Object.fromEntries(due))), notes };
}

function isCause(binding: Binding, { kind, name = "" }: OutdatedReason, targets: readonly string[]): boolean {
  if (kind === "label" || kind === "variable") return isFromSource(binding, `${kind}s`, name);
  if (kind === "no-longer-matches") return decidesTargets(binding, targets, true);
  return (kind === "not-covered" || kind === "not-imported") && decidesTargets(binding, targets, false);
}

interface Known {
  readonly device?: InventoryDevice;
  readonly binding?: Binding | undefined;
}

/** A reason without a device, such as a new definition, may change every target. */
function inactiveDevices(
  { targets }: ServiceState,
  reasons: readonly Known[],
  all: ReadonlyMap<string, Known>,
): readonly string[] {
  const isGeneral = reasons.some(({ device }) => device === undefined);
  const covered = isGeneral ? [...all.values()].filter(({ device }) => device && targets.includes(device.id)) : [];
  return [
    ...new Set(
      [...reasons, ...covered].flatMap(({ device, binding }) => (binding?.isInactive && device ? [device.name] : [])),
    ),
  ];
}

/** A new target is compiled with labels and variables that no reason names. Empty without a value. */
function inputOf({ kind, name = "" }: OutdatedReason, device: InventoryDevice | undefined): readonly unknown[] {
  const { labels = {}, variables = {} } = device ?? {};
  if (kind === "not-covered") return [{ labels, variables }];
  const values: Readonly<Record<string, unknown>> = kind === "label" ? labels : kind === "variable" ? variables : {};
  return Object.hasOwn(values, name) ? [values[name]] : [];
}
