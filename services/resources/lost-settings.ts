/** Names the settings that a resource deletes although no document stated them. */
import { grouped } from "../../model/grouped.ts";
import { type Item, isConfigured } from "../../model/item.ts";
import { formatInstancePath, isWithin, localName, parentPathText, schemaPathOf } from "../../model/path.ts";
import { pathSegments } from "../../model/paths/path-text.ts";
import type { Schema } from "../../model/schema.ts";
import { pathText } from "../../model/tree.ts";
import { displayValue } from "../../model/value.ts";
import { parseCanonicalPath } from "../../model/values/canonical-value.ts";
import type { ResourceNote } from "../../resources/mapping/mapping.ts";
import { listed } from "../../resources/spec-differences.ts";
import { targetsAlong } from "../compile/key-yields.ts";
import type { DeviceChange } from "../ownership/apply-changes.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import type { DeviceDraft } from "../ownership/draft/device-draft.ts";
import { SortedPaths } from "../ownership/sorted-paths.ts";
import type { ResourceEdit } from "./resource-edit.ts";

/** Needs a draft with the changes applied. */
export function lossWarnings(
  draft: DeviceDraft,
): (edit: ResourceEdit, change: DeviceChange) => readonly ResourceNote[] {
  let lost: readonly Item[] | undefined;
  const reported = new Set<DeviceChange>();
  return ({ drops, dropped, yields, before, resource, succeeds }, change) => {
    lost ??= unstatedLosses(draft);
    if (lost.length === 0) return [];
    // The first new object of a service speaks for all that it gives up.
    const replaced = succeeds !== undefined && !reported.has(change) ? change.before : [];
    if (succeeds !== undefined) reported.add(change);
    const roots = new Set([
      ...drops,
      ...replaced.flatMap(({ path, scope }) => (scope === "subtree" && draft.item(path) === undefined ? path : [])),
      ...yields.flatMap(({ text, absent, exclusive }) => (absent && !exclusive ? text : [])),
    ]);
    const moved = new Set(
      yields.flatMap(({ text, absent, once }) => {
        const item = absent || draft.base.items.has(text) ? undefined : draft.item(text)?.item;
        return item === undefined ? [] : [settingText(item), ...(once ? [settingText(item, "any list")] : [])];
      }),
    );
    const isMoved = (item: Item): boolean => moved.has(settingText(item)) || moved.has(settingText(item, "any list"));
    // A leaf that is deleted by itself is the edit, unless the object had more than the kind can read.
    const holderOf = ({ path }: Item): string => (before.reason === undefined ? parentPathText(path) : path);
    // The address of a named server, or the LAG of a member, is the deleted item itself.
    const identities = new Set([
      resource.summary.name,
      ...[...dropped.values()].flat().flatMap((key) => key.split(" ")),
    ]);
    const isIdentity = (item: Item): boolean => {
      const value = itemValue(item);
      return value?.kind === "plain" && value.type === "string" && identities.has(value.text);
    };
    const own = lost.filter((item) => isWithin(holderOf(item), roots) && !isMoved(item) && !isIdentity(item));
    const settings = [...grouped(own, ({ path }) => rootOf(parentPathText(path), roots))].map(([root, items]) => {
      if (root === "/") return listed(items.map(({ path }) => localName(path.slice(1))));
      const names = items.map((item) => `${item.path.slice(root.length + 1)} ${valueText(item)}`.trimEnd());
      return `${pathSegments(root).at(-1) ?? ""} (${listed(names)})`;
    });
    return own.length === 0
      ? []
      : [{ field: "", message: `deletes settings that no document states: ${listed(settings)}` }];
  };
}

/** Without defaults and copies of keys, and without entries that have content, which stands for them. */
function unstatedLosses(draft: DeviceDraft): readonly Item[] {
  const { items, links } = draft.base;
  const removed = draft
    .touched()
    .flatMap((path) => (draft.item(path) === undefined ? (items.get(path)?.item ?? []) : []));
  if (removed.length === 0) return [];
  const linked = new Set(links.flatMap(({ path, absent }) => (absent ? [] : path)));
  const paths = SortedPaths.of(items);
  const isSetting = (path: string): boolean => !isKeyCopy(draft.schema, path);
  return removed.filter(
    (item) =>
      isConfigured(item) && !linked.has(item.path) && isSetting(item.path) && !paths.some(`${item.path}/`, isSetting),
  );
}

function isKeyCopy(schema: Schema, path: string): boolean {
  const parsed = parseCanonicalPath(schema, path);
  return (
    parsed.kind === "ok" &&
    targetsAlong(schema, parsed.value.path).some((each) => formatInstancePath(each.path) === path)
  );
}

function rootOf(path: string, roots: ReadonlySet<string>): string {
  const parent = parentPathText(path);
  return isWithin(parent, roots) ? rootOf(parent, roots) : path;
}

/** A setting that is carried along may move to an entry of another list. */
function settingText(item: Item, place = schemaPathOf(item.path)): string {
  const value = itemValue(item);
  return `${place} ${item.path.slice(parentPathText(item.path).length)} ${value ? pathText(value) : ""}`;
}

/** Only a number or a boolean is shown: other values may be secrets. */
function valueText(item: Item): string {
  const value = item.kind === "leaf" ? itemValue(item) : undefined;
  return value?.kind === "plain" && /^(?:u?int|boolean|enum)/u.test(value.type) ? displayValue(value) : "";
}
