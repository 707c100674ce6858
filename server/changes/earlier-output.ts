/** What changed instances output before, where their stored links do not tell. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { sameText } from "../../model/value.ts";
import { revisionText } from "../../plan/text/revision-text.ts";
import { compileSubmission } from "../../services/compile/submission-stages.ts";
import type { Yield } from "../../services/compile/yield.ts";
import type { DesiredState, DeviceId, LinkKey, ServiceLink, ServiceState } from "../../services/desired-state.ts";
import { outdatedReasons } from "../../services/inputs/outdated.ts";
import { ownedIn } from "../../services/ownership/apply-changes.ts";
import { itemValue } from "../../services/ownership/draft/assert-yields.ts";
import { blocksOf, positionsOf } from "../../services/ownership/draft/placement.ts";
import { linkText, linkedNode } from "../../services/ownership/link-index.ts";
import type { PutInstance } from "../../services/ownership/propose.ts";
import { refusal } from "./compile-context.ts";
import type { LastPuts, PutSources } from "./last-puts.ts";

export async function withEarlierOutput(
  puts: readonly PutInstance[],
  sources: PutSources,
  lastPuts: LastPuts,
): Promise<readonly PutInstance[]> {
  const result: PutInstance[] = [];
  const unrecorded = unrecordedFinder(sources.state);
  for (const put of puts) {
    const links = [...(await storedOutput(put, sources, lastPuts, unrecorded)), ...(await revertedLinks(put, sources))];
    const reverted = sources.choice.reverted.get(put.name)?.decision.revision;
    result.push(links.length === 0 ? put : { ...put, reverted, earlier: grouped(links, ({ device }) => device) });
  }
  return result;
}

/** The links of the put that was reverted. A node that the revert restored cannot stay without being in the document. */
async function revertedLinks(put: PutInstance, { documents, choice }: PutSources): Promise<readonly ServiceLink[]> {
  const revert = choice.reverted.get(put.name);
  if (typeof revert?.last !== "object") return [];
  const { history, store, renames } = documents;
  const then = await history.linksOf(revert.last.name, { revision: revert.last.at });
  if (revert.isRepaired) return then.filter(({ device }) => choice.repairs(put.name, device));
  const stated = [...put.yields].flatMap(([device, all]) => all.map(({ text }) => ({ device, path: text })));
  const known = new Set([...then, ...stated].map(linkedNode));
  const owned = ownedIn(await store.linksOf(renames.get(put.name) ?? put.name)).filter(
    (link) => !link.implied && !link.absent && !put.waitingOn?.has(link.device),
  );
  const dropped = [...(put.edits ?? [])].flatMap(([device, edits]) =>
    edits.flatMap(({ drops }) => drops.map((path) => ({ device, path }))),
  );
  const restored = new Map([...owned, ...dropped].map((each) => [linkedNode(each), each]));
  for (const each of known) restored.delete(each);
  const errors = [...restored.values()].slice(0, 20).map(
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

const MAPPING_INPUTS: readonly string[] = ["vendor-document", "provider-config"];

/** If a changed instance has an output that no link records, its stored document is compiled too. What both output is no request. */
async function storedOutput(
  { name, yields }: PutInstance,
  { documents: { stored, renames }, choice, state, options: { previous } }: PutSources,
  lastPuts: LastPuts,
  unrecorded: Unrecorded,
): Promise<readonly ServiceLink[]> {
  const service = stored.get(name);
  if (service === undefined) return [];
  const former = { ...service, name: renames.get(name) ?? name };
  const devices = new Set(
    service.targets
      .filter((id) => !choice.repairs(name, id) && unrecorded(former, id, yields.get(id) ?? []).length > 0)
      .flatMap((id) => state.devices.get(id)?.name ?? []),
  );
  if (devices.size === 0 || outdatedReasons(service, choice.inputs).some(({ kind }) => MAPPING_INPUTS.includes(kind)))
    return [];
  const { prepared, options } = await lastPuts.of(service, name);
  const compiled = await compileSubmission(prepared ? [prepared] : [], {
    ...options,
    targetOf: (device) => (devices.has(device) ? options.targetOf(device) : undefined),
    previous: new Map([[former.name, previous?.get(name) ?? new Map()]]),
  });
  const [put] = compiled.kind === "ok" ? compiled.value : [];
  return [...(put?.yields ?? [])].flatMap(([id, all]) => unrecorded(former, id, all));
}

type Unrecorded = (service: ServiceState, device: DeviceId, yields: readonly Yield[]) => readonly ServiceLink[];

/**
 * A resource outputs some nodes only where the device differs, such as `enabled` once a peer was shut down. Before
 * release 0.5, links did not record the order of listed entries.
 */
function unrecordedFinder({ devices }: DesiredState): Unrecorded {
  const indexes = new Map<DeviceId, ReadonlyMap<string, ServiceLink>>();
  const indexOf = (device: DeviceId): ReadonlyMap<string, ServiceLink> =>
    getOrCreate(indexes, device, () => new Map(devices.get(device)?.links.map((link) => [linkText(link), link])));
  return ({ name: service, details }, device, yields) => {
    const positions = new Map(blocksOf(yields).flatMap((block) => [...positionsOf(block)]));
    const isUnrecorded = ({ text: path, value, absent, exclusive }: Yield): boolean => {
      const link = (relation: LinkKey["relation"]): ServiceLink | undefined =>
        indexOf(device).get(linkText({ service, relation, path }));
      const owner = link("owns");
      if (owner !== undefined) return positions.has(path) && owner.insert === undefined;
      if (details?.resources === undefined || exclusive !== undefined) return false;
      const item = devices.get(device)?.items.get(path)?.item;
      if (item === undefined) return link("depends") !== undefined;
      const present = itemValue(item);
      return absent === true || (present !== undefined && value !== undefined && !sameText(present, value));
    };
    return ownedIn(yields)
      .filter(isUnrecorded)
      .map(({ text: path, relation, value, absent, onRemove }) => ({
        ...{ service, device, path, relation, value, absent, onRemove, insert: positions.get(path) },
        ...{ scope: "node", existedBefore: undefined, implied: false },
      }));
  };
}
