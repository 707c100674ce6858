/**
 * Passes the changes of services on to the copies that a device makes. A removal runs no mapping, so this works on the draft.
 *
 *     Port-channel1        mode trunk   deleted with its service
 *     GigabitEthernet1     mode trunk   a member's copy: deleted too
 *     GigabitEthernet2     mode trunk   a member's, but another service states it: stays, with a warning
 */
import type { Diagnostic } from "../../model/diagnostic.ts";
import { itemsEqual } from "../../model/item.ts";
import { isAtOrBelow, pathsAndAncestors, subtreeRoots } from "../../model/path.ts";
import { capabilitiesOf } from "../../resources/families.ts";
import type { ModelFamily, SettingsCopy } from "../../resources/family.ts";
import { ConfigNode } from "../../resources/mapping/config-node.ts";
import { newMapping } from "../../resources/mapping/mapping.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import { deleteNodes } from "../ownership/draft/delete-nodes.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import type { Explanation } from "../ownership/explanation.ts";
import { SubmissionView } from "./desired-view.ts";

/** A copied node that still is as its original was. */
interface StaleCopy {
  readonly original: string;
  readonly path: string;
  /** It changed the original. */
  readonly service: string;
}

/** Needs a draft with the changes applied. Returns warnings about the copies that stay. */
export function followCopies(
  draft: DeviceDraft,
  family: ModelFamily | undefined,
  explain: Explanation[],
): readonly Diagnostic[] {
  const capabilities = family === undefined ? [] : [...capabilitiesOf(family).values()];
  const copying = capabilities.filter((each) => each.copies !== undefined);
  const writers = copying.length === 0 ? new Map<string, string>() : writersOfEarlierNodes(draft, explain);
  if (writers.size === 0) return [];
  const { schema, base } = draft;
  const root = new ConfigNode(newMapping({ schema, desired: new SubmissionView(schema, base) }, true));
  const changed = pathsAndAncestors([...writers.keys()]);
  const copies = copying.flatMap((each) => each.copies?.(root, ({ text }) => changed.has(text)) ?? []);
  return copies.flatMap((copy): Diagnostic | [] => {
    const stale = staleCopies(draft, copy, writers);
    const [first] = stale;
    if (first === undefined) return [];
    const obstacle = obstacleOf(draft, copy, stale);
    if (obstacle !== undefined) {
      const places = [{ kind: "field", path: first.service }] as const;
      return { code: "resource", severity: "warning", places, message: `${copy.remains}: ${obstacle}` };
    }
    for (const each of stale) follow(draft, each, explain);
    return [];
  });
}

/** By path, the service that deleted or changed the node. */
function writersOfEarlierNodes(draft: DeviceDraft, explained: readonly Explanation[]): ReadonlyMap<string, string> {
  const writers = new Map(explained.flatMap((each) => (isWrite(each) ? [[each.path, each.service] as const] : [])));
  return new Map(
    draft
      .touched()
      .filter((path) => draft.base.items.has(path))
      .flatMap((path) => {
        const service = subtreeRoots(path)
          .map((root) => writers.get(root))
          .find(Boolean);
        return service === undefined ? [] : [[path, service] as const];
      }),
  );
}

function isWrite(each: Explanation): each is Explanation & { readonly service: string } {
  return each.kind === "set" || each.kind === "removed" || each.kind === "swept" || each.kind === "case-ended";
}

/** Children come before their parents. */
function staleCopies(
  draft: DeviceDraft,
  { subtrees }: SettingsCopy,
  writers: ReadonlyMap<string, string>,
): readonly StaleCopy[] {
  const copies = subtrees.flatMap(([from, to]) =>
    [...writers]
      .filter(([original]) => isAtOrBelow(original, from.text))
      .map(([original, service]) => ({ original, service, path: to.text + original.slice(from.text.length) })),
  );
  const isStale = ({ original, path }: StaleCopy): boolean => {
    const earlier = draft.base.items.get(original)?.item;
    const present = draft.item(path)?.item;
    return earlier !== undefined && present !== undefined && itemsEqual({ ...earlier, path }, present);
  };
  return copies.filter(isStale).reverse();
}

function obstacleOf(draft: DeviceDraft, { tie }: SettingsCopy, stale: readonly StaleCopy[]): string | undefined {
  const [link] = stale.flatMap(({ path }) => draft.linksAt(path));
  if (link !== undefined) return `service ${link.service} needs them; change it too`;
  if (draft.touched().includes(tie.text)) return "it is no longer a member; tenure delete removes them";
  const sinceOf = (path: string): number => draft.base.items.get(path)?.since ?? 0;
  const isOlder = stale.some(({ original, path }) => sinceOf(path) < sinceOf(original));
  return isOlder ? "it had them first; tenure delete removes them" : undefined;
}

function follow(draft: DeviceDraft, { original, path, service }: StaleCopy, explain: Explanation[]): void {
  const setBy = { kind: "service", service } as const;
  const item = draft.item(original)?.item;
  const earlier = draft.item(path)?.item;
  if (item === undefined) {
    // A container may also hold settings of the member's own.
    if (draft.below(path).length === 0) deleteNodes(draft, [path], setBy, explain);
    return;
  }
  if (item.kind !== "leaf" || earlier === undefined) return;
  draft.put({ ...item, path }, setBy);
  explain.push({
    kind: "set",
    device: draft.base.device,
    path,
    service,
    before: itemValue(earlier),
    after: item.value,
  });
}
