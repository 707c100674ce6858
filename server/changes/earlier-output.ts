/** What changed instances output before, where their stored links do not tell. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { getOrCreate, grouped } from "../../model/grouped.ts";
import { listPathText, subtreeRoots, pathsAndAncestors } from "../../model/path.ts";
import { sameText } from "../../model/value.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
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
import { waitingDevices } from "../../services/resources/conditions.ts";
import { reasonsIn } from "../../services/status.ts";
import { refusal } from "./compile-context.ts";
import type { LastPuts, PutSources } from "./last-puts.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { placementsEqual } from "../../services/ownership/draft/device-draft.ts";
import { resourcesOn } from "../../services/instance-details.ts";
import type { DialectContext } from "../dialects/present-modules.ts";
import { earlierLinks } from "../dialects/translate.ts";

export async function withEarlierOutput(
  context: DialectContext,
  puts: readonly PutInstance[],
  sources: PutSources,
  lastPuts: LastPuts,
): Promise<readonly PutInstance[]> {
  const result: PutInstance[] = [];
  const unrecorded = unrecordedFinder(sources.state);
  for (const put of puts) {
    const predecessors = [...(put.edits?.values() ?? [])].flat().flatMap((edit) => edit.predecessors);
    const outputs: (readonly ServiceLink[])[] = [];
    for (const name of new Set([put.name, ...predecessors.map(({ service }) => service)]))
      outputs.push(await storedOutput({ name, put }, sources, lastPuts, unrecorded));
    const links = [...outputs.flat(), ...(await revertedLinks(context, put, sources))];
    const reverted = sources.choice.reverted.get(put.name)?.decision.revision;
    result.push(
      links.length === 0
        ? put
        : withRepeatedDrops({ ...put, reverted, earlier: grouped(links, ({ device }) => device) }, sources),
    );
  }
  return result;
}

/** The links of the put that was reverted. A node that the revert restored cannot stay without being in the document. */
async function revertedLinks(
  context: DialectContext,
  put: PutInstance,
  { documents, choice }: PutSources,
): Promise<readonly ServiceLink[]> {
  const revert = choice.reverted.get(put.name);
  if (typeof revert?.last !== "object") return [];
  const { store, renames } = documents;
  const then = await earlierLinks(context, revert.last.name, revert.last.at);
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

/**
 * If a put has an output that no link records, the stored document is compiled too: its own, or that of the service
 * `name` from which it takes an object. What both output is no request.
 */
async function storedOutput(
  { name, put }: { readonly name: string; readonly put: PutInstance },
  { documents: { stored, renames }, choice, state, options: { previous } }: PutSources,
  lastPuts: LastPuts,
  unrecorded: Unrecorded,
): Promise<readonly ServiceLink[]> {
  const service = stored.get(name);
  if (service === undefined) return [];
  const former = { ...service, name: renames.get(name) ?? name };
  const waiting = new Set(waitingDevices(service));
  const unrecordedIn = (each: PutInstance, id: DeviceId): readonly ServiceLink[] =>
    unrecorded(former, id, each.yields.get(id) ?? [], waiting.has(id) ? [] : dropsOn(each, id));
  const devices = new Set(
    service.targets
      .filter((id) => !choice.repairs(put.name, id) && unrecordedIn(put, id).length > 0)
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
  const [earlier] = compiled.kind === "ok" ? compiled.value : [];
  return earlier ? [...earlier.yields.keys()].flatMap((id) => unrecordedIn(earlier, id)) : [];
}

function dropsOn({ edits }: PutInstance, device: DeviceId): readonly string[] {
  return edits?.get(device)?.flatMap(({ drops }) => drops) ?? [];
}

/** A node that the stored document would delete too came later. It is required to be absent, which makes it an override. */
function withRepeatedDrops(put: PutInstance, { state, options }: PutSources): PutInstance {
  const [yields, edits] = [new Map(put.yields), new Map(put.edits)];
  for (const [id, all] of edits) {
    const earlier = new Set(
      put.earlier?.get(id)?.flatMap(({ path, absent, exclusive }) => (absent && !exclusive ? path : [])),
    );
    const target = options.targetOf(state.devices.get(id)?.name ?? id);
    const absences = dropsOn(put, id).flatMap((text): Yield | [] => {
      const parsed = target && earlier.has(text) ? parseCanonicalPath(target.schema, text) : undefined;
      if (parsed?.kind !== "ok" || parsed.value.schema === undefined) return [];
      return {
        ...{ text, path: parsed.value.path, schema: parsed.value.schema, service: put.name, writer: put.position },
        ...{ relation: "owns", absent: true, value: undefined, scope: undefined, onRemove: "delete" },
      };
    });
    yields.set(id, [...(yields.get(id) ?? []), ...absences]);
    edits.set(
      id,
      all.map((edit) => ({ ...edit, drops: edit.drops.filter((path) => !earlier.has(path)) })),
    );
  }
  return { ...put, yields, edits };
}

type Unrecorded = (
  service: ServiceState,
  device: DeviceId,
  yields: readonly Yield[],
  drops: readonly string[],
) => readonly ServiceLink[];

/**
 * A resource outputs some nodes only where the device differs, such as `enabled` once a peer was shut down. An item
 * that was deleted may return as another entry of its list, such as one VLAN of a range. Before
 * release 0.5, links did not record the order of listed entries. The anchors of a Native resource depend on which entries it owns.
 */
function unrecordedFinder({ devices }: DesiredState): Unrecorded {
  const indexes = new Map<DeviceId, ReadonlyMap<string, ServiceLink>>();
  const indexOf = (device: DeviceId): ReadonlyMap<string, ServiceLink> =>
    getOrCreate(indexes, device, () => new Map(devices.get(device)?.links.map((link) => [linkText(link), link])));
  return ({ name: service, details, status }, device, yields, drops) => {
    const shortened = new Set(
      reasonsIn(status).flatMap((each) =>
        each.device === device && each.reason === "missing" ? listPathText(each.path) : [],
      ),
    );
    const isReturning = (path: string): boolean =>
      shortened.size > 0 &&
      subtreeRoots(path).some(
        (at) => at.endsWith("]") && shortened.has(listPathText(at)) && !devices.get(device)?.items.has(at),
      );
    const positions = new Map(blocksOf(yields).flatMap((block) => [...positionsOf(block)]));
    const isNative = positions.size > 0 && resourcesOn(details, device).some(({ kind }) => kind === NATIVE);
    const isUnrecorded = ({ text: path, relation: wanted, value, absent, exclusive }: Yield): boolean => {
      const link = (relation: LinkKey["relation"]): ServiceLink | undefined =>
        indexOf(device).get(linkText({ service, relation, path }));
      const stored = link(wanted);
      if (stored !== undefined)
        return (
          positions.has(path) &&
          (stored.insert === undefined || (isNative && !placementsEqual(stored.insert, positions.get(path))))
        );
      if (wanted !== "owns" || details?.resources === undefined || exclusive !== undefined) return false;
      const item = devices.get(device)?.items.get(path)?.item;
      if (item === undefined) return link("depends") !== undefined || isReturning(path);
      const present = itemValue(item);
      return absent === true || (present !== undefined && value !== undefined && !sameText(present, value));
    };
    const own = pathsAndAncestors(
      (drops.length === 0 ? [] : [...indexOf(device).values()]).flatMap((link) =>
        link.service === service && !link.absent ? link.path : [],
      ),
    );
    const foreign = drops
      .filter((path) => !own.has(path))
      .map((text) => ({ text, relation: "owns", value: undefined, absent: true, onRemove: "delete" }) as const);
    return [...yields.filter(isUnrecorded), ...foreign].map(({ text: path, relation, value, absent, onRemove }) => ({
      ...{ service, device, path, relation, value, absent, onRemove, insert: positions.get(path) },
      ...{ scope: "node", existedBefore: undefined, implied: false },
    }));
  };
}
