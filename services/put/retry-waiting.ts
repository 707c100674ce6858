/** Compiles previous documents again on the devices where they wait for a precondition. */
import type { Result } from "../../model/diagnostic.ts";
import { compileInstances } from "../compile/compile-targets.ts";
import type { CompileOptions } from "../compile/prepare-instances.ts";
import type { DesiredState, DeviceId, ServiceState } from "../desired-state.ts";
import type { OutdatedReason } from "../inputs/outdated-reason.ts";
import { type PresentInputs, outdatedReasons, presentInputs } from "../inputs/outdated.ts";
import type { Change, PutInstance } from "../ownership/propose.ts";
import { waitingDevices } from "../resources/conditions.ts";
import { UNFILTERED_PEER } from "../resources/unfiltered-peers.ts";
import { UNREQUESTED_EFFECT } from "../unrequested-effect.ts";
import type { PresentState } from "./present-state.ts";
import { previousDocument } from "./previous-document.ts";
import type { PutContext } from "./put-context.ts";

interface RetryScope {
  readonly state: DesiredState;
  /** The devices that the put changes, and the services that wait on one of them. */
  readonly devices: ReadonlySet<DeviceId>;
  readonly waiting: readonly ServiceState[];
}

type RetryOptions = CompileOptions & { readonly alongside: readonly Change[] };

interface Candidate {
  readonly service: ServiceState;
  /** By id, the names of the devices on which to try it. */
  readonly devices: ReadonlyMap<DeviceId, string>;
}

const REREAD: readonly OutdatedReason["kind"][] = [
  "label",
  "variable",
  "renamed",
  "provider-config",
  "vendor-document",
  "no-longer-matches",
];

/** A put for each service that can now proceed on at least one of the devices. One may unblock the next. */
export async function retryWaiting(
  context: PutContext,
  scope: RetryScope,
  options: RetryOptions,
): Promise<readonly PutInstance[]> {
  const submitted = new Set(options.alongside.map(({ name }) => name));
  let open = (await candidatesOf(context, scope)).filter(({ service }) => !submitted.has(service.name));
  const retried: PutInstance[] = [];
  for (;;) {
    const blocked: Candidate[] = [];
    for (const candidate of open) {
      const put = await retry(context.present, candidate, {
        ...options,
        alongside: [...options.alongside, ...retried],
      });
      if (put === undefined) blocked.push(candidate);
      else retried.push(put);
    }
    if (blocked.length === open.length) return retried;
    open = blocked;
  }
}

/** A request that names the services to retry covers all their devices. */
async function candidatesOf(
  { request, present }: PutContext,
  { state, devices, waiting }: RetryScope,
): Promise<readonly Candidate[]> {
  const named = request.submission.retry;
  const allowed = new Set(named ?? (await present.mayRetry?.(waiting)) ?? waiting.map(({ name }) => name));
  if (allowed.size === 0) return [];
  const inputs = presentInputs(present.devices, await present.desired.definitions());
  return [...state.services.values()].flatMap((service) => {
    if (service.paused || !allowed.has(service.name)) return [];
    const reached = waitingDevices(service).filter((id) => named !== undefined || devices.has(id));
    const current = reached.filter(hasSameInputs(service, inputs)).flatMap((id) => state.devices.get(id) ?? []);
    return current.length === 0 ? [] : { service, devices: new Map(current.map(({ device, name }) => [device, name])) };
  });
}

/** A retry keeps the recorded inputs, so a device on which they changed waits for a refresh. */
function hasSameInputs(service: ServiceState, present: PresentInputs): (device: DeviceId) => boolean {
  const changed = outdatedReasons(service, present).filter(({ kind }) => REREAD.includes(kind));
  const names = new Set(changed.flatMap(({ devices = [] }) => devices));
  const isEverywhere = changed.some(({ devices }) => devices === undefined);
  return (id) => !isEverywhere && !names.has(present.inventory.device(id)?.name ?? id);
}

/** A service that no longer compiles keeps waiting: its errors must not refuse another person's change. */
async function retry(
  present: PresentState,
  { service, devices }: Candidate,
  options: RetryOptions,
): Promise<PutInstance | undefined> {
  const document = await previousDocument(present, service, [...devices.values()]);
  if (document === undefined) return undefined;
  // It takes over no object from the services that are compiled alongside.
  const previous = new Map([...(options.previous ?? [])].filter(([name]) => name === service.name));
  const compiled = await compileInstances([document], { ...options, previous });
  const [put] = compiled.kind === "ok" ? compiled.value : [];
  if (put === undefined) return undefined;
  const ready = new Set([...devices.keys()].filter((id) => put.yields.has(id) && put.waitingOn?.has(id) !== true));
  if (ready.size === 0) return undefined;
  const records = new Map(put.details?.resources?.map((each) => [each.device, each]));
  const resources = (service.details?.resources ?? []).flatMap((each) =>
    ready.has(each.device) ? (records.get(each.device) ?? []) : each,
  );
  const retried: PutInstance = {
    ...put,
    parameters: service.parameters,
    yields: new Map(service.targets.map((id) => [id, put.yields.get(id) ?? []])),
    waitingOn: new Set(service.targets.filter((id) => !ready.has(id))),
    details: { ...service.details, resources },
  };
  return options.allocator?.record(retried) ?? retried;
}

/** A retried service also keeps waiting if its result does not read back as its document, or needs a request that it lacks. */
export function withoutRefusedRetries(
  changes: readonly Change[],
  retried: readonly PutInstance[],
  result: Result<unknown>,
): readonly Change[] {
  if (result.kind === "ok") return changes;
  const places = result.diagnostics.flatMap(({ code, places }) =>
    code === "ReadBackDiffers" || code === UNFILTERED_PEER || code === UNREQUESTED_EFFECT ? places : [],
  );
  const sources = new Set(places.flatMap((place) => (place.kind === "source" ? place.position.source : [])));
  const isRefused = ({ edits }: PutInstance): boolean =>
    [...(edits?.values() ?? [])].flat().some(({ resource }) => sources.has(resource.rule.position.source));
  const refused = new Set(retried.filter(isRefused).map(({ name }) => name));
  return changes.filter(({ name }) => !refused.has(name));
}
