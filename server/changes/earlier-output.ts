/** What changed instances output before, where their stored links do not tell. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { grouped } from "../../model/grouped.ts";
import { type Value, sameText } from "../../model/value.ts";
import { revisionText } from "../../plan/text/revision-text.ts";
import { type CompileOptions, type PreparedInstance } from "../../services/compile/prepare-instances.ts";
import { compileSubmission } from "../../services/compile/submission-stages.ts";
import type { Yield } from "../../services/compile/yield.ts";
import type { DesiredState, DeviceId, ServiceLink, ServiceState } from "../../services/desired-state.ts";
import { recordedMetadata } from "../../services/inputs/input-log.ts";
import { outdatedReasons } from "../../services/inputs/outdated.ts";
import { ownedIn } from "../../services/ownership/apply-changes.ts";
import { itemValue } from "../../services/ownership/draft/assert-yields.ts";
import { linkedNode } from "../../services/ownership/link-index.ts";
import type { PutInstance } from "../../services/ownership/propose.ts";
import { Allocator } from "../../services/pools/allocator.ts";
import { ok } from "../../model/diagnostic.ts";
import { refusal } from "./compile-context.ts";
import type { PutChoice } from "./put-choice.ts";
import type { PutDocuments } from "./put-documents.ts";
import { preparedAsStored } from "./resources/retry-waiting.ts";

interface Sources {
  readonly documents: PutDocuments;
  readonly choice: PutChoice;
  readonly state: DesiredState;
  readonly options: CompileOptions;
}

export async function withEarlierOutput(
  puts: readonly PutInstance[],
  sources: Sources,
): Promise<readonly PutInstance[]> {
  const repeated = await repeatedByResources(puts, sources);
  const result: PutInstance[] = [];
  for (const put of puts) {
    const links = [...(repeated.get(put.name) ?? []), ...(await revertedLinks(put, sources))];
    const reverted = sources.choice.reverted.get(put.name)?.decision.revision;
    result.push(links.length === 0 ? put : { ...put, reverted, earlier: grouped(links, ({ device }) => device) });
  }
  return result;
}

/** The links of the put that was reverted. A node that the revert restored cannot stay without being in the document. */
async function revertedLinks(put: PutInstance, { documents, choice }: Sources): Promise<readonly ServiceLink[]> {
  const revert = choice.reverted.get(put.name);
  if (revert?.last === undefined) return [];
  const { history, store, renames } = documents;
  const then = await history.linksOf(revert.last.name, { revision: revert.at });
  const known = new Set([...then.map(linkedNode), ...[...put.yields].flatMap(([id, all]) => all.map(nodeOn(id)))]);
  const restored = ownedIn(await store.linksOf(renames.get(put.name) ?? put.name)).filter(
    (link) => !link.implied && !link.absent && !known.has(linkedNode(link)) && !put.waitingOn?.has(link.device),
  );
  const errors = restored.slice(0, 20).map(
    ({ device, path }): Diagnostic => ({
      code: "revert-conflict",
      severity: "error",
      message: `${choice.inputs.inventory.device(device)?.name ?? device} ${path} is not in the document of service ${put.name}, but was restored by ${revisionText(revert.decision)}`,
      places: [{ kind: "source", position: put.position }],
      remedy: `add it to the document, or delete it with --repair ${put.name}`,
    }),
  );
  if (errors.length > 0) throw refusal(errors);
  return then;
}

const nodeOn =
  (device: DeviceId) =>
  ({ text }: Yield): string =>
    linkedNode({ device, path: text });

const MAPPING_INPUTS: readonly string[] = ["vendor-document", "provider-config"];

/**
 * A resource outputs some nodes only where the device differs, such as `enabled` once a peer was shut down. If the stored
 * document would now output such a node too, the change of the document did not ask for it.
 */
async function repeatedByResources(
  puts: readonly PutInstance[],
  { documents: { store, stored, renames }, choice, state, options }: Sources,
): Promise<ReadonlyMap<string, readonly ServiceLink[]>> {
  const relations = new Set<string>(
    [...state.devices.values()].flatMap(({ links }) =>
      links.map((link) => `${link.service} ${linkedNode(link)} ${link.relation}`),
    ),
  );
  const overwrites = (
    service: string,
    device: DeviceId,
    { text, value, absent, exclusive, relation }: Yield,
  ): boolean => {
    const key = `${service} ${linkedNode({ device, path: text })}`;
    if (relation !== "owns" || exclusive !== undefined || relations.has(`${key} owns`)) return false;
    const item = state.devices.get(device)?.items.get(text)?.item;
    return item ? absent === true || differs(itemValue(item), value) : relations.has(`${key} depends`);
  };
  const services = new Map<string, ServiceState>();
  const prepared: PreparedInstance[] = [];
  for (const { name, yields } of puts) {
    const service = stored.get(name);
    if (service?.details?.resources === undefined) continue;
    const former = { ...service, name: renames.get(name) ?? name };
    const devices = service.targets.filter(
      (id) => !choice.repairs(name, id) && yields.get(id)?.some((each) => overwrites(former.name, id, each)),
    );
    if (
      devices.length === 0 ||
      outdatedReasons(service, choice.inputs).some(({ kind }) => MAPPING_INPUTS.includes(kind))
    )
      continue;
    const result = await preparedAsStored(
      store,
      former,
      devices.flatMap((id) => state.devices.get(id)?.name ?? []),
    );
    prepared.push(...(result.kind === "ok" ? result.value : []));
    services.set(former.name, former);
  }
  if (prepared.length === 0) return new Map();
  const pools = options.allocator?.pools ?? new Map();
  const compiled = await compileSubmission(prepared, {
    ...options,
    allocator: new Allocator({ pools, services: [...services.values()], usesOf: () => ok([]) }),
    metadataOf: (service, { id, metadata }) =>
      recordedMetadata(
        metadata,
        services.get(service)?.details?.inputs?.metadata?.find(({ device }) => device === id),
      ),
  });
  const names = new Map([...renames].map(([name, old]) => [old, name]));
  return new Map(
    (compiled.kind === "ok" ? compiled.value : []).map(({ name, yields }) => [
      names.get(name) ?? name,
      [...yields].flatMap(([id, all]) => all.flatMap((each) => (overwrites(name, id, each) ? linkOf(id, each) : []))),
    ]),
  );
}

function differs(present: Value | undefined, wanted: Value | undefined): boolean {
  return present !== undefined && wanted !== undefined && !sameText(present, wanted);
}

function linkOf(device: DeviceId, { service, text: path, relation, value, absent, onRemove }: Yield): ServiceLink {
  return {
    service,
    device,
    path,
    relation,
    value,
    absent,
    onRemove,
    scope: "node",
    existedBefore: undefined,
    implied: false,
  };
}
