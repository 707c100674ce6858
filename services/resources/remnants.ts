/** Refuses to remove a resource whose rest would mean something else, such as a filter entry without its match and action. */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { isAtOrBelow, isWithin, parentPathText, pathsAndAncestors } from "../../model/path.ts";
import { KINDS, familyOf } from "../../resources/families.ts";
import { valuesAt } from "../../resources/lists.ts";
import { type Reading, readResources, subjectKey } from "../../resources/read-resources.ts";
import type { DesiredState } from "../desired-state.ts";
import { getOrCreate } from "../../model/grouped.ts";
import type { DeviceChange } from "../ownership/apply-changes.ts";
import { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { NATIVE } from "../../resources/kinds/native.ts";
import { type ResourceSummary, resourcesOn } from "../instance-details.ts";
import { SubmissionView } from "./desired-view.ts";
import { isSameSpec } from "../../resources/mapping/whole-objects.ts";
import { resultView } from "./read-back.ts";
import { isOwned } from "./rule-additions.ts";
import { locate } from "../../resources/mapping/native-subtrees.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";

const PEER_KINDS = ["BGPPeer", "BGPDynamicPeer"];

type Read = (kind: string, side: "before" | "after") => Reading;

/** Needs a draft with the changes applied. */
export function remnantErrors(
  draft: DeviceDraft,
  changes: readonly DeviceChange[],
  services: DesiredState["services"],
): readonly Diagnostic[] {
  if (draft.touched().length === 0) return [];
  const keyOf = (each: ResourceSummary): string => `${each.kind} ${subjectKey(each.kind, each)}`;
  const stated = new Set(changes.flatMap(({ edits }) => edits.map(({ resource }) => keyOf(resource.summary))));
  const read = readerOf(draft);
  return changes.flatMap((change) => {
    const all = resourcesOn(services.get(change.service)?.details, draft.base.device);
    let stranded: readonly StrandedEntry[] | undefined;
    const strandedEntry: Removal["strandedEntry"] = (counts) =>
      (stranded ??= strandedEntries(draft, change)).find(({ entry }) => counts(entry))?.problem;
    return all
      .filter((each) => each.kind === "BGPGroup" || !stated.has(keyOf(each)))
      .flatMap((summary): Diagnostic | [] => {
        const { kind, name } = summary;
        const problem = remnantOf(summary, { draft, change, strandedEntry, read, all });
        if (problem === undefined) return [];
        return {
          code: "conflict",
          severity: "error",
          places: [{ kind: "field", path: change.service }],
          message: `${kind} ${name} cannot ${stated.has(keyOf(summary)) ? "lose its peerAs" : "be removed"}: ${problem}`,
          remedy: "remove that first or in the same put, or keep the configuration with tenure service remove --keep",
        };
      });
  });
}

interface Removal {
  readonly draft: DeviceDraft;
  readonly change: DeviceChange;
  /** The problem of the first stranded entry that counts. */
  readonly strandedEntry: (counts: (entry: string) => boolean) => string | undefined;
  readonly read: Read;
  /** The service's resources on this device until now. */
  readonly all: readonly ResourceSummary[];
}

function remnantOf(summary: ResourceSummary, removal: Removal): string | undefined {
  const { draft, strandedEntry, read, all } = removal;
  const { kind, name } = summary;
  if (kind === "BGPGroup") return strandedPeer(draft, read, summary);
  if (kind === "EVPNInstance") return strandedPort(draft, read, summary);
  if (KINDS.get(kind)?.isFilter === true)
    return strandedEntry((entry) => isWithin(parentPathText(entry), rootsOf(read(kind, "before"))));
  if (kind !== NATIVE) return undefined;
  // Only its first subtree is recorded, and the entries of other kinds may stay.
  const isAllNative = all.every((each) => each.kind === NATIVE);
  const { schema, base } = draft;
  const { node } = locate(
    new ConfigNode(newMapping({ schema, desired: new SubmissionView(schema, base) }, true)),
    name,
    "",
  );
  const isOwn = (entry: string): boolean =>
    isAllNative || (node?.schema !== undefined && isAtOrBelow(entry, node.text));
  return strandedEntry(isOwn) ?? nestedPeer(removal, isOwn);
}

/** On Junos a group holds its peers, so it stays for them without the settings that a Native resource adopted. */
function nestedPeer({ draft, change, read }: Removal, isOwn: (entry: string) => boolean): string | undefined {
  const lost = change.before
    .filter((link) => isOwned(link) && link.existedBefore && !draft.item(link.path))
    .flatMap(({ path }) => (path.endsWith("/description") ? [] : path));
  if (lost.length === 0) return undefined;
  const peers = PEER_KINDS.flatMap((kind) => entriesOf(read(kind, "before")));
  const peerPaths = new Set(peers.map(({ text }) => text));
  const shrunk = pathsAndAncestors(lost.filter((path) => !isWithin(path, peerPaths)));
  const groups = new Set([...rootsOf(read("BGPGroup", "before"))].filter((each) => shrunk.has(each) && isOwn(each)));
  const peer = peers.find(({ text }) => draft.item(text) && isWithin(text, groups));
  return peer && `peer ${peer.key} inherits its settings`;
}

function readerOf(draft: DeviceDraft): Read {
  const readings = new Map<string, Reading>();
  return (kind, side) =>
    getOrCreate(readings, `${kind} ${side}`, (): Reading => {
      const { schema, base } = draft;
      const family = familyOf([...schema.roots.values()]);
      const desired = side === "after" ? resultView(draft, undefined) : new SubmissionView(schema, base);
      return family === undefined ? { found: new Map(), unread: [] } : readResources(kind, family, { schema, desired });
    });
}

function entriesOf({ found, unread }: Reading): readonly ConfigNode[] {
  return [...found.values(), ...unread].flatMap(({ nodes }) => nodes[0] ?? []);
}

function rootsOf(reading: Reading): ReadonlySet<string> {
  return new Set(entriesOf(reading).map(({ text }) => text));
}

/** An entry that loses settings of the service, and stays only because another service owns a part of it. */
interface StrandedEntry {
  readonly entry: string;
  readonly problem: string;
}

function strandedEntries(draft: DeviceDraft, { service, before }: DeviceChange): StrandedEntry[] {
  const own = before.filter(isOwned).map(({ path }) => path);
  const shrunk = pathsAndAncestors(own.filter((path) => draft.item(path) === undefined && draft.base.items.has(path)));
  const entries = own.filter((path) => shrunk.has(path) && draft.item(path)?.item.kind === "entry");
  return entries.flatMap((entry) => {
    const inside = [...draft.links()].filter((link) => isOwned(link) && isAtOrBelow(link.path, entry));
    return inside[0] !== undefined && inside.every((link) => link.path !== entry && link.service !== service)
      ? { entry, problem: `${entry} would stay with only the settings of service ${inside[0].service}` }
      : [];
  });
}

function strandedPeer(draft: DeviceDraft, read: Read, group: ResourceSummary): string | undefined {
  const [old, now] = (["before", "after"] as const).map((side) =>
    read(group.kind, side).found.get(subjectKey(group.kind, group)),
  );
  const settings = (spec: unknown): object => Object.assign({}, spec, { description: undefined });
  if (isSameSpec(settings(old?.spec), settings(now?.spec))) return undefined;
  const isEdit = [...draft.links()].some((link) => isOwned(link) && link.path === old?.nodes[0]?.text);
  if (isEdit && valuesAt(now?.spec, "peerAs").length >= valuesAt(old?.spec, "peerAs").length) return undefined;
  const isMember = (spec: unknown): boolean =>
    valuesAt(spec, "group")[0] === group.name && valuesAt(spec, "vrf")[0] === group.vrf;
  // Without the group's AS number, a member can no longer be read.
  for (const kind of PEER_KINDS)
    for (const [
      key,
      {
        spec,
        nodes: [entry],
      },
    ] of read(kind, "before").found)
      if (
        entry &&
        draft.item(entry.text) &&
        !(isEdit && read(kind, "after").found.has(key)) &&
        isMember(read(kind, "after").found.get(key)?.spec ?? spec)
      )
        return `peer ${entry.key} inherits its settings`;
  return undefined;
}

/** On Junos the instance is the MAC-VRF, which its ports would keep without its mandatory settings. */
function strandedPort(draft: DeviceDraft, read: Read, instance: ResourceSummary): string | undefined {
  const key = subjectKey(instance.kind, instance);
  const port = read(instance.kind, "before")
    .found.get(key)
    ?.nodes[0]?.entries("interface")
    .find(({ text }) => draft.item(text));
  return port && !read(instance.kind, "after").found.has(key) ? `port ${port.key} is in its MAC-VRF` : undefined;
}
