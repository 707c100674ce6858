/** Gives the search for agreeing edits a stored service and a compiler. Writes nothing and resolves no secret. */
import { parse } from "yaml";
import { digestOf } from "../../../../graph/canonical-json.ts";
import { isAtOrBelow } from "../../../../model/path.ts";
import type { FileEdits } from "../../../../plan/documents/file-edits.ts";
import { NATIVE } from "../../../../resources/kinds/native.ts";
import type { CompileOptions, PreparedInstance } from "../../../../services/compile/prepare-instances.ts";
import { compileSubmission, prepareSubmission } from "../../../../services/compile/submission-stages.ts";
import type { SecretKeeper } from "../../../../services/compile/secret-values.ts";
import type { DesiredDevice, DeviceWrites, ServiceState } from "../../../../services/desired-state.ts";
import { resourceSource } from "../../../../services/discovery/discover-device.ts";
import { entriesOf } from "../../../../services/discovery/document-text.ts";
import { readObjects, resourceCandidate } from "../../../../services/discovery/resource-candidates.ts";
import { readSubmission } from "../../../../services/documents/documents.ts";
import { submittedTargets } from "../../../../services/inputs/instance-targets.ts";
import type { PresentInputs } from "../../../../services/inputs/outdated.ts";
import { isResource } from "../../../../services/inputs/stored-text.ts";
import { documentsOf } from "../../../../services/instance-details.ts";
import { type EditSearch, agreeingEdits } from "../../../../services/overrides/agreeing-edits.ts";
import { presentNativeSpecs } from "../../../../services/overrides/native-specs.ts";
import { overridesOf } from "../../../../services/overrides/overrides.ts";
import { draftsOf } from "../../../../services/ownership/draft/device-draft.ts";
import { Allocator } from "../../../../services/pools/allocator.ts";
import { SubmissionView } from "../../../../services/resources/desired-view.ts";
import { changedAllocations } from "../../../../services/review/instance-fields.ts";
import { schemasFor } from "../../../inventory/compile-context.ts";
import { definitionLibrary } from "../../changes/put-definitions.ts";
import { targetFinder } from "../../changes/put-targets.ts";
import { providerConfigs } from "../../changes/provider-configs.ts";
import { type DesiredNow, desiredNow } from "../../../inventory/devices/current-desired.ts";
import { storedPools } from "../../pools/stored-pools.ts";
import type { ServerContext } from "../../../inventory/server-context.ts";
import { hiddenParameters } from "../hidden-parameters.ts";
import { exportedInstanceText } from "../lifecycle/export-services.ts";
import { readPresentInputs } from "../lifecycle/outdated-services.ts";
import { breathe } from "../../../../runtime/in-turns.ts";

const MAX_TRIALS = 40;
/** Trials times targets. */
const MAX_COMPILATIONS = 400;

const COMPARED_SECRETS: SecretKeeper = {
  seal: ({ type, text }) => Promise.resolve({ kind: "sealed", type, keyId: "", hmac: digestOf(text) }),
};

/** `service` has the status that it gets with `writes`. The edits are advice, so a failure is only logged. */
export async function fileEdits(
  context: ServerContext,
  service: ServiceState,
  writes: readonly DeviceWrites[] = [],
): Promise<FileEdits | undefined> {
  const maxTrials = Math.min(MAX_TRIALS, Math.floor(MAX_COMPILATIONS / service.targets.length));
  if (overridesOf(service).length === 0 || maxTrials === 0) return undefined;
  try {
    return await searchEdits(context, service, writes, maxTrials);
  } catch (error) {
    context.logDefect(new Error(`cannot search the document of service ${service.name}`, { cause: error }));
    return undefined;
  }
}

async function searchEdits(
  context: ServerContext,
  service: ServiceState,
  writes: readonly DeviceWrites[],
  maxTrials: number,
): Promise<FileEdits | undefined> {
  const store = await desiredNow(context.store);
  const present = await readPresentInputs(context.store, store);
  const text = await exportedInstanceText(context.store, service, present);
  const original = await prepare(text, service, store, present);
  if (original === undefined) return undefined;
  const stored = await store.desiredState({ devices: service.targets, services: [] });
  const devices = new Map([...stored.devices].map(([id, each]) => [id, withWrites(each, writes)]));
  const state = { ...stored, devices };
  const schemas = await schemasFor(context, state);
  const find = targetFinder(context, await store.devices(), state, schemas);
  const pools = await storedPools(store, await store.definitions());
  const options: CompileOptions = {
    targetOf: (name) => {
      const target = find(name);
      return target && { ...target, secrets: COMPARED_SECRETS };
    },
    canonicalText: () => "",
    breathe,
    providerConfigs: await providerConfigs(store),
  };
  const overrides = overridesOf(service);
  const unset = entriesOf(original.definition.parameters["properties"] ?? {}).map(([name]) => [name, null]);
  return agreeingEdits({
    ...{ text, overrides, maxTrials },
    ...(isResource(service)
      ? { readSpecs: [...devices.values()].flatMap((each) => readSpecs(service, each, { text, overrides }, options)) }
      : { readSpecs: [], parameters: Object.fromEntries([...unset, ...entriesOf(original.parameters ?? {})]) }),
    drafts: draftsOf(state, schemas),
    hidden: await (await hiddenParameters(context))(documentsOf(service), service.targets),
    compile: async (edited) => {
      const prepared = await prepare(edited, service, store, present);
      const allocator = new Allocator({ pools, services: [service] });
      const puts = prepared && (await compileSubmission([prepared], { ...options, allocator }));
      const [put] = puts?.kind === "ok" ? puts.value : [];
      // This allocator does not know which values are free.
      return changedAllocations(service, put && { ...put, targets: [] }).some(({ effect }) => effect === "taken")
        ? undefined
        : put;
    },
  });
}

async function prepare(
  text: string,
  service: ServiceState,
  store: DesiredNow,
  present: PresentInputs,
): Promise<PreparedInstance | undefined> {
  const read = readSubmission([{ name: service.name, text }]);
  const [written] = read.kind === "ok" ? read.value.instances : [];
  const targeted = written && submittedTargets(written, service, present);
  if (targeted?.kind !== "ok") return undefined;
  const prepared = await prepareSubmission(
    [targeted.value],
    await definitionLibrary(store, [], await store.services()),
  );
  return prepared.kind === "ok" ? prepared.value[0] : undefined;
}

function withWrites(device: DesiredDevice, all: readonly DeviceWrites[]): DesiredDevice {
  const writes = all.find((each) => each.device === device.device);
  if (writes === undefined) return device;
  const items = new Map(device.items);
  for (const path of writes.remove) items.delete(path);
  for (const put of writes.put) items.set(put.item.path, { ...put, since: 0 });
  return { ...device, items, moduleSet: writes.moduleSet ?? device.moduleSet };
}

/** As `tenure discover` would write them. */
function readSpecs(
  { definition }: ServiceState,
  desired: DesiredDevice,
  { text, overrides }: Pick<EditSearch, "text" | "overrides">,
  options: CompileOptions,
): readonly unknown[] {
  const paths = overrides.flatMap(({ device, path }) => (device === desired.device ? path : []));
  const target = paths.length === 0 ? undefined : options.targetOf(desired.name);
  if (target === undefined) return [];
  const { schema } = target;
  const source = resourceSource(target, { schema, desired: new SubmissionView(schema, desired) }, options);
  if (definition.name === NATIVE) return presentNativeSpecs(text, source.config, target.isSecret);
  return readObjects(definition.name, source)
    .objects.filter(({ nodes }) => nodes.some((node) => paths.some((path) => isAtOrBelow(path, node))))
    .map((each) => (parse(resourceCandidate(each).body) as { readonly spec: unknown }).spec);
}
