/**
 * Earlier versions imported list entries that exist only as state. Removing a service that configured one also deletes
 * it.
 */
import { type KeyTarget, keyTargets } from "../../../model/key-targets.ts";
import { formatInstancePath, isAtOrBelow } from "../../../model/path.ts";
import { parseCanonicalPath } from "../../../model/values/canonical-value.ts";
import type { ServiceLink } from "../../desired-state.ts";
import { removeItem } from "./delete-nodes.ts";
import type { DeviceDraft } from "./device-draft.ts";
import type { Explanation } from "../explanation.ts";
import type { Referrers } from "../checks/referrers.ts";

/** Removes each unused entry that holds only key targets which the released owners added, and which its keys retained. */
export function removeStateEntries(
  draft: DeviceDraft,
  released: readonly ServiceLink[],
  referrers: Pick<Referrers, "of" | "to">,
  explain: Explanation[],
): void {
  const added = released.filter(
    ({ path, existedBefore }) => existedBefore === undefined && draft.item(path)?.retained === true,
  );
  const paths = new Set(added.map(({ path }) => path));
  for (const { device, service, path } of added) {
    const found = entryOfTarget(draft, path);
    if (found === undefined || draft.item(path) === undefined) continue;
    const { entry, targets } = found;
    const contents = draft.below(entry);
    if (draft.linksAtOrBelow(entry).length > 0 || !contents.every((each) => paths.has(each) && targets.includes(each)))
      continue;
    const gone = [...contents, entry];
    const referring = gone.flatMap((each) => referrers.of(each)).filter((each) => !isAtOrBelow(each, entry));
    for (const each of [entry, ...referring]) draft.addToReadSet(each);
    if (referring.some((each) => draft.item(each) !== undefined)) continue;
    for (const each of gone) {
      for (const reference of referrers.to(each)) draft.watch(reference);
      removeItem(draft, each, { kind: "service", service });
      const kept = explain.findIndex((said) => said.kind === "kept" && said.device === device && said.path === each);
      if (kept >= 0) explain.splice(kept, 1);
      explain.push({ kind: "removed", device, path: each, service, existedBefore: undefined });
    }
  }
}

/** Undefined if `path` is no key target, or if the keys equal the defaults of their targets: such an entry is valid without them. */
function entryOfTarget(
  { schema }: DeviceDraft,
  path: string,
): { readonly entry: string; readonly targets: readonly string[] } | undefined {
  const parsed = parseCanonicalPath(schema, path);
  if (parsed.kind === "error") return undefined;
  const list = parsed.value.schema?.parent?.parent;
  const all = list?.kind === "list" ? keyTargets(list) : [];
  const entry = parsed.value.path.slice(0, -2);
  const last = entry.at(-1);
  const isImplied = ({ key, leaf }: KeyTarget): boolean =>
    last?.kind === "entry" && last.keys.some(({ name, value }) => name === key.name && value === leaf.defaultText);
  const targets = all.map((each) => formatInstancePath([...entry, ...each.path]));
  return targets.includes(path) && !all.every(isImplied) ? { entry: formatInstancePath(entry), targets } : undefined;
}
