/** Compiles stored instances again on the devices where they wait for a precondition. */
import type { ProposalFinding } from "../../../contract/documents.ts";
import { storedParameters } from "../../../services/inputs/stored-text.ts";
import { type Result, mapOk } from "../../../model/diagnostic.ts";
import { KINDS } from "../../../resources/families.ts";
import { compileInstances } from "../../../services/compile/compile-targets.ts";
import type { DesiredState, DeviceId, ServiceState } from "../../../services/desired-state.ts";
import { readSubmission } from "../../../services/documents/documents.ts";
import { withSpellings } from "../../../services/documents/parameter-spellings.ts";
import type { Change, PutInstance } from "../../../services/ownership/propose.ts";
import { waitingConditions, waitingDevices } from "../../../services/resources/conditions.ts";
import type { DesiredNow } from "../../devices/current-desired.ts";
import { storedDefinition } from "../../services/definitions.ts";
import {
  type CompileOptions,
  type PreparedInstance,
  prepareInstances,
} from "../../../services/compile/prepare-instances.ts";
import { withRecordedNested } from "../../../services/nested/used-definitions.ts";
import { definitionReader } from "../put-definitions.ts";
import type { OutdatedReason } from "../../../services/inputs/outdated-reason.ts";
import { type PresentInputs, outdatedReasons } from "../../../services/inputs/outdated.ts";

interface RetryOptions extends CompileOptions {
  readonly store: DesiredNow;
  readonly state: DesiredState;
  readonly inputs: PresentInputs;
  readonly devices: ReadonlySet<DeviceId>;
  readonly only: readonly string[];
  readonly alongside: readonly Change[];
}

/** A put for each instance that can now proceed on at least one of the devices. One may unblock the next. */
export async function retryWaiting(options: RetryOptions): Promise<readonly PutInstance[]> {
  const submitted = new Set(options.alongside.map(({ name }) => name));
  const retried: PutInstance[] = [];
  for (const service of options.state.services.values()) {
    const devices = waitingDevices(service).filter((id) => options.devices.has(id));
    if (devices.length === 0 || service.paused || submitted.has(service.name) || !options.only.includes(service.name))
      continue;
    const current = devices.filter(hasSameInputs(service, options.inputs));
    const put =
      current.length === 0
        ? undefined
        : await retry(service, current, { ...options, alongside: [...options.alongside, ...retried] });
    if (put !== undefined) retried.push(put);
  }
  if (retried.length === 0) return [];
  return [...retried, ...(await retryWaiting({ ...options, alongside: [...options.alongside, ...retried] }))];
}

/** A retry keeps the recorded inputs, so a device on which they changed waits for a refresh. */
function hasSameInputs(service: ServiceState, present: PresentInputs): (device: DeviceId) => boolean {
  const changed = outdatedReasons(service, present).filter(({ kind }) => REREAD.includes(kind));
  const names = new Set(changed.flatMap(({ devices = [] }) => devices));
  const isEverywhere = changed.some(({ devices }) => devices === undefined);
  return (id) => !isEverywhere && !names.has(present.inventory.device(id)?.name ?? id);
}

const REREAD: readonly OutdatedReason["kind"][] = [
  "label",
  "variable",
  "renamed",
  "provider-config",
  "vendor-document",
  "no-longer-matches",
];

/** An instance that no longer compiles keeps waiting: its errors must not refuse another person's change. */
async function retry(
  service: ServiceState,
  devices: readonly DeviceId[],
  options: RetryOptions,
): Promise<PutInstance | undefined> {
  const names = devices.flatMap((id) => options.state.devices.get(id)?.name ?? []);
  const prepared = await preparedAsStored(options.store, service, names);
  // It takes over no object from the services that are compiled alongside.
  const previous = new Map([...(options.previous ?? [])].filter(([name]) => name === service.name));
  const compiled = prepared.kind === "ok" ? await compileInstances(prepared.value, { ...options, previous }) : prepared;
  const [put] = compiled.kind === "ok" ? compiled.value : [];
  const ready = new Set(devices.filter((id) => put?.yields.has(id) === true && put.waitingOn?.has(id) !== true));
  if (put === undefined || ready.size === 0) return undefined;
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

/** The same holds for one whose result does not read back as its document. */
export function withoutRefusedRetries(
  changes: readonly Change[],
  retried: ReadonlySet<string>,
  result: Result<unknown>,
): readonly Change[] {
  const places =
    result.kind === "ok"
      ? []
      : result.diagnostics.flatMap(({ code, places }) => (code === "ReadBackDiffers" ? places : []));
  const sources = new Set(places.map((place) => place.kind === "source" && place.position.source));
  return changes.filter((change) => {
    const edits = change.kind === "put" && retried.has(change.name) ? [...(change.edits?.values() ?? [])].flat() : [];
    return !edits.some(({ resource }) => sources.has(resource.rule.position.source));
  });
}

/** The instance with the documents of its last put, for the named devices. */
export async function preparedAsStored(
  store: DesiredNow,
  service: ServiceState,
  devices: readonly string[],
): Promise<Result<readonly PreparedInstance[]>> {
  const { definition, details, targets } = service;
  const prepared = prepareStored(await store.documents.getText(definition.document), service, devices);
  const [only] = prepared.kind === "ok" ? prepared.value : [];
  if (only?.definition.nested === undefined) return prepared;
  const ids = new Set(targets);
  const allTargets = (await store.devices()).flatMap(({ id, name }) => (ids.has(id) ? name : []));
  const known = await withRecordedNested(only, details?.documents ?? [], definitionReader(store));
  return mapOk(known, (whole) => [{ ...only, ...whole, allTargets }]);
}

export function prepareStored(
  definitionText: string,
  service: Pick<ServiceState, "name" | "definition" | "parameters" | "details">,
  targets: readonly string[],
): Result<readonly PreparedInstance[]> {
  const { name, document } = service.definition;
  const definition = storedDefinition(definitionText, name);
  const parameters = KINDS.has(name) ? {} : storedParameters(service);
  const text = JSON.stringify({ kind: "service", name: service.name, definition: "stored", parameters, targets });
  const read = readSubmission([{ name: `service ${service.name}`, text }]);
  if (read.kind === "error") return read;
  const instances = read.value.instances.map((each) => ({
    ...each,
    parametersSource: each.parametersSource && withSpellings(each.parametersSource, service.details?.spellings ?? {}),
  }));
  return prepareInstances(instances.map((instance) => [instance, { definition, document }]));
}

export function waitingWarnings(state: DesiredState, changes: readonly PutInstance[]): readonly ProposalFinding[] {
  return changes.flatMap((change) =>
    waitingConditions(change).map(({ device, path, reason, message, source }) => ({
      device,
      name: state.devices.get(device)?.name ?? device,
      path,
      code: reason,
      severity: "warning",
      message: `${source}: ${message}. Service ${change.name} changes nothing on this device until it is`,
    })),
  );
}
