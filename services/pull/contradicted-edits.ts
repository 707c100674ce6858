/**
 * A line of a load that desired state already has is no change, so the pull does not see it. It may still contradict an
 * edit that is not applied yet. This compiles the load again, on the devices as a put of those edits would leave them.
 *
 *     desired state   file       load         result
 *     mtu 1500        mtu 9000   mtu 1500     a conflict
 *     no VLAN 80      VLAN 80    no vlan 80   a conflict
 *     mtu 1500        mtu 9000   mtu 9000     none: the file has the line
 */
import { selects } from "../../model/device-selector.ts";
import { type Result, ok } from "../../model/diagnostic.ts";
import { isWithin } from "../../model/path.ts";
import type { DesiredDevice, DeviceWrites } from "../desired-state.ts";
import type { DiscoveryTarget } from "../discovery/trials.ts";
import type { ServiceDocument } from "../documents/document-types.ts";
import { type ChangedNode, changedNodes } from "../ownership/changed-nodes.ts";
import { written } from "../put/memory/state-after.ts";
import { withSecrets } from "./changes/document-output.ts";
import { nearestServices } from "./changes/nearest-services.ts";
import { type DataMap, dataText } from "./data/document-data.ts";
import { Directory, type PullFiles } from "./files/directory.ts";
import { shownPath } from "./public-text.ts";
import { type PullNote, type PullSources, documentId } from "./pull-sources.ts";

export interface Load {
  /** To the present desired state. */
  readonly writes: readonly DeviceWrites[];
  /** To a state in which these devices replace the present ones. */
  readonly writesTo: (devices: readonly DesiredDevice[]) => Promise<Result<readonly DeviceWrites[]>>;
}

/** A device before and after a put of the edits. */
interface Edited {
  readonly target: DiscoveryTarget;
  readonly after: DesiredDevice;
}

/** An error if the edits cannot be put, or the load is refused after them. */
export async function contradictedEdits(
  files: PullFiles,
  sources: PullSources,
  load: Load,
): Promise<Result<readonly PullNote[]>> {
  const directory = new Directory(files);
  const edited = await editedDevices(directory, files, sources);
  if (edited.kind === "error") return edited;
  if (edited.value.length === 0) return ok([]);
  const again = await load.writesTo(edited.value.map(({ after }) => after));
  if (again.kind === "error") return again;
  const notes = edited.value.flatMap(({ target, after }) => {
    const pulled = changesTo(target.desired, target, load.writes);
    const dropped = withoutPulled(changesTo(after, target, again.value), pulled);
    const links = dropped.length === 0 ? [] : [...target.desired.links, ...after.links];
    const pending = links.filter(({ service }) => sources.edited.has(`service ${service}`));
    return dropped.map(({ path }): PullNote => {
      const [service] = nearestServices(pending, path);
      const subject = service === undefined ? target.device : `service ${service}`;
      const message = `the load contradicts an edit that is not applied yet, at ${target.device} ${shownPath(path)}`;
      return { reason: "conflict", subject, file: directory.find(subject)?.position.source, message };
    });
  });
  return ok(notes);
}

async function editedDevices(
  directory: Directory,
  files: PullFiles,
  sources: PullSources,
): Promise<Result<readonly Edited[]>> {
  const { documents, removed } = pendingEdits(directory, files, sources);
  if (documents.length + removed.length === 0) return ok([]);
  // A pull resolves no secret reference of a file.
  const texts = documents.map((each) => ({
    name: each.name,
    text: dataText(withSecrets(directory.dataOf(each)) as DataMap),
  }));
  const put = await sources.tryPut(texts, removed);
  if (put.kind === "error") return put;
  const { state, proposal } = put.value;
  const { goal, before = goal, devices } = sources;
  const edited: Edited[] = [];
  for (const writes of proposal.body.devices) {
    const target = devices.includes(writes.device) ? await before.targetOf(writes.device) : undefined;
    if (target !== undefined) edited.push({ target, after: written(target.desired, writes, state.revision + 1) });
  }
  return ok(edited);
}

/** Those that can reach the loaded devices. */
function pendingEdits(
  directory: Directory,
  { documents: { definitions, instances } }: PullFiles,
  { goal, devices, inventory, edited }: PullSources,
): { readonly documents: readonly ServiceDocument[]; readonly removed: readonly string[] } {
  const loaded = inventory.filter(({ id }) => devices.includes(id));
  const stored = goal.services.filter(({ targets }) => targets.some((id) => devices.includes(id)));
  const names = new Set(stored.map(({ name }) => name));
  const templates = definitions.filter((each) => edited.has(documentId(each)));
  const services = instances.filter((each) => {
    const isEdited = [each, each.renamedFrom ?? each].some(({ name }) => edited.has(`service ${name}`));
    if (!isEdited && !templates.some(({ name }) => name === each.definition.name)) return false;
    return names.has(each.name) || each.targets.some(({ name }) => loaded.some((device) => selects(name, device)));
  });
  const isRemoved = (id: string): boolean => edited.has(id) && directory.find(id) === undefined;
  return { documents: [...templates, ...services], removed: [...names].filter((name) => isRemoved(`service ${name}`)) };
}

function changesTo(
  device: DesiredDevice,
  { schema }: DiscoveryTarget,
  all: readonly DeviceWrites[],
): readonly ChangedNode[] {
  const writes = all.find((each) => each.device === device.device);
  return writes === undefined ? [] : changedNodes(device, schema, writes);
}

/** The pull merges what it sees. In a subtree that the load creates, that is every node except a deleted one. */
function withoutPulled(changes: readonly ChangedNode[], pulled: readonly ChangedNode[]): readonly ChangedNode[] {
  const paths = new Set(pulled.map(({ path }) => path));
  return changes.filter(({ op, path }) => !(op === "delete" ? paths.has(path) : isWithin(path, paths)));
}
