/** `onRemove: restore`: a released node returns to what it was before the service. */
import { type Value, sameText } from "../../../model/value.ts";
import { parseVlans, vlanRanges } from "../../../resources/kinds/notation.ts";
import type { ServiceLink } from "../../desired-state.ts";
import type { Explanation } from "../explanation.ts";
import { itemValue, needsNode } from "./assert-yields.ts";
import type { DeviceDraft } from "./device-draft.ts";

/**
 * Takes links that were already taken out of the draft, and returns those whose nodes the service created. A leaf gets
 * the value of a remaining owner, else its earlier one. It stays as it is if it was overridden, or is still required so.
 */
export function restoreNodes(
  draft: DeviceDraft,
  ended: readonly ServiceLink[],
  explain: Explanation[],
): readonly ServiceLink[] {
  for (const { device, path, service, relation, value, existedBefore, rest } of ended.filter(needsNode)) {
    const item = draft.item(path)?.item;
    const before = item && itemValue(item);
    if (relation !== "owns" || item?.kind !== "leaf" || !before || !value || !sameText(before, value)) continue;
    const others = draft.linksAt(path).flatMap((link) => (link.value ? [{ ...link, value: link.value }] : []));
    const owner = others.find((link) => link.relation === "owns");
    const after = owner?.value ?? (rest ? withEarlierItems(rest, before, existedBefore?.value) : existedBefore?.value);
    if (!after || sameText(after, before) || others.some((link) => sameText(link.value, before))) continue;
    draft.put({ ...item, value: after }, { kind: "service", service: owner?.service ?? service });
    explain.push({ kind: "set", device, path, service, before, after });
  }
  return ended.filter(({ existedBefore }) => existedBefore === undefined);
}

/** A leaf with a `rest` is a list of VLANs. Those that it had before the service stay too. */
function withEarlierItems(rest: Value, present: Value, earlier: Value | undefined): Value {
  if (earlier === undefined || rest.kind !== "plain") return rest;
  const idsOf = (value: Value): readonly number[] => (value.kind === "plain" ? (parseVlans(value.text) ?? []) : []);
  const staying = new Set([...idsOf(rest), ...idsOf(earlier)]);
  const text = vlanRanges(idsOf(present).filter((id) => staying.has(id)));
  return text === vlanRanges(idsOf(earlier)) ? earlier : { ...rest, text };
}

/** Returns the links to release. A leaf with a `rest` gets that value if it can, and is never deleted. */
export function restoreRests(
  draft: DeviceDraft,
  ended: readonly ServiceLink[],
  explain: Explanation[],
): readonly ServiceLink[] {
  return ended.flatMap((link): ServiceLink | [] => {
    if (link.rest === undefined) return link;
    const before = draft.item(link.path);
    restoreNodes(draft, [{ ...link, existedBefore: undefined }], explain);
    return draft.item(link.path) === before ? { ...link, onRemove: "keep" } : [];
  });
}
