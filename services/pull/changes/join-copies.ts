/**
 * Gives the devices of a copy back to its original, if the pull makes the two equal. A copy is known by its name.
 *
 *     vlan-10        vlan-10-sw2    result
 *     unchanged      changed        vlan-10 gets sw2, and the copy is deleted
 *     changed        unchanged      the same
 *     unchanged      unchanged      both stay, because somebody keeps them apart
 */
import type { ServiceState } from "../../desired-state.ts";
import { isResource } from "../../inputs/stored-text.ts";
import { type DataMap, dataKey, isSameData, member, withMembers, writtenData } from "../data/document-data.ts";
import type { Directory } from "../files/directory.ts";
import { type PullDevice, type PullSources, documentId } from "../pull-sources.ts";
import type { DocumentChange } from "./document-change.ts";
import { copyName, rejoined } from "./split-targets.ts";
import { type Verified, verifyChanges } from "./verify-changes.ts";

interface Pair {
  readonly original: ServiceState;
  readonly copy: ServiceState;
  /** Those of the copy. */
  readonly devices: readonly PullDevice[];
}

/** The name of a copy has at least this much of a long name. */
const SURE_PREFIX = 31;

/** The two halves of a join are safe only together, so any fault keeps all copies. */
export async function joinCopies(verified: Verified, directory: Directory, sources: PullSources): Promise<Verified> {
  const changes = new Map(verified.changes.map((each) => [each.service, each]));
  const joins = new Map<string, DocumentChange>();
  const changeOf = async (service: ServiceState): Promise<DocumentChange> => {
    const known = joins.get(service.name) ?? changes.get(service.name);
    if (known !== undefined) return known;
    const stored = writtenData(await sources.storedText(service));
    return { service: service.name, stored, document: stored, splits: [] };
  };
  for (const { original, copy, devices } of pairsOf(changes, sources)) {
    const kept = await changeOf(original);
    const ended = await changeOf(copy);
    if (kept.document === undefined || !isEqualCopy(kept, ended, devices)) continue;
    const document = rejoined(kept.document, devices);
    if (!isEditable(directory, { ...kept, document }) || !isEditable(directory, ended)) continue;
    joins.set(original.name, { ...kept, document });
    joins.set(copy.name, { ...ended, document: undefined });
  }
  if (joins.size === 0) return verified;
  const all = [...new Map([...changes, ...joins]).values()];
  const proposed = all.map((each) => ({ ...each, outcomes: [each] }));
  const trial = await verifyChanges(proposed, sources);
  const isSound = trial.changes.length === all.length && trial.notes.length <= verified.notes.length;
  return isSound ? { changes: trial.changes, notes: verified.notes } : verified;
}

/** At least one of the two is changed by the pull, and neither by anything else. */
function pairsOf(changes: ReadonlyMap<string, DocumentChange>, sources: PullSources): readonly Pair[] {
  const { goal, inventory, frozen, edited, newer } = sources;
  const unsettled = new Set([...edited, ...newer.map(documentId)]);
  const services = goal.services.filter(
    (each) => isResource(each) && !frozen.has(each.name) && !unsettled.has(`service ${each.name}`),
  );
  const changed = services.filter(({ name }) => changes.has(name));
  const byId = new Map(inventory.map((each) => [each.id, each]));
  return services.flatMap((copy) => {
    const originals = (changes.has(copy.name) ? services : changed).filter(
      (each) => each !== copy && copy.name.startsWith(each.name.slice(0, SURE_PREFIX)),
    );
    const devices = originals.length === 0 ? [] : copy.targets.flatMap((id) => byId.get(id) ?? []);
    const original = originals.find((each) => devices.some(({ name }) => copyName(each.name, name) === copy.name));
    return original === undefined ? [] : { original, copy, devices };
  });
}

function isEqualCopy(original: DocumentChange, copy: DocumentChange, devices: readonly PullDevice[]): boolean {
  if (original.document === undefined || copy.document === undefined || copy.splits.length > 0) return false;
  const targets = [member(copy.document, "targets")].flat().map(dataKey);
  const hasOnlyNames =
    targets.length === devices.length && devices.every(({ name }) => targets.includes(dataKey(name)));
  const content = withMembers(contentOf(original.document), { when: undefined });
  return hasOnlyNames && isSameData(content, contentOf(copy.document));
}

function contentOf(document: DataMap): DataMap {
  return withMembers(document, { name: undefined, targets: undefined, renamedFrom: undefined });
}

/** If the original's text refused its edit, the next put would delete the object of the copy. */
function isEditable(directory: Directory, { service, document }: DocumentChange): boolean {
  const written = directory.find(`service ${service}`);
  if (written === undefined || document === undefined || !directory.isSeparate(written)) return false;
  return directory.copyOf(written, document) !== undefined;
}
