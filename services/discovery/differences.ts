/** The changes to a device's configuration in a proposal, by the service that asks for them. */
import { appendTo } from "../../model/grouped.ts";
import { type Item, itemsEqualButTypes } from "../../model/item.ts";
import { listPathText, subtreeRoots } from "../../model/path.ts";
import type { DesiredDevice } from "../desired-state.ts";
import { itemValue } from "../ownership/draft/assert-yields.ts";
import type { Proposal, PutInstance } from "../ownership/propose.ts";
import type { Difference } from "./findings.ts";

/** A change that cannot be traced to a service stands under the empty name. */
export function differencesByService(
  { device, items }: DesiredDevice,
  puts: readonly PutInstance[],
  { body, explanations }: Proposal,
): ReadonlyMap<string, readonly Difference[]> {
  const differences = body.devices.flatMap(({ put, remove }) => [
    ...put.flatMap(({ item }) => differenceOf(items.get(item.path)?.item, item) ?? []),
    ...remove.map((path): Difference => ({ change: "delete", path })),
  ]);
  const byService = new Map<string, Difference[]>();
  if (differences.length === 0) return byService;
  const writers = new Map<string, string[]>();
  const removers = new Map<string, string[]>();
  const placers = new Map<string, string[]>();
  for (const { name, yields } of puts)
    for (const { text, relation, absent, insert } of yields.get(device) ?? []) {
      if (relation === "owns") appendTo(absent ? removers : writers, text, name);
      if (insert !== undefined) appendTo(placers, listPathText(text), name);
    }
  for (const each of explanations) {
    if (each.kind === "created" || each.kind === "case-ended") appendTo(writers, each.path, each.service);
  }
  const changedLists = new Set(
    differences.flatMap(({ change, path }) => (change === "reorder" ? [] : listPathText(path))),
  );
  for (const difference of differences) {
    const { change, path } = difference;
    // The order of a list changes with its entries, and is judged again without the services that change those.
    if (change === "reorder" && changedLists.has(path)) continue;
    const removing = change === "delete" ? subtreeRoots(path).flatMap((root) => removers.get(root) ?? []) : [];
    const services = removing.length > 0 ? removing : (writers.get(path) ?? placers.get(path) ?? [""]);
    for (const service of new Set(services)) appendTo(byService, service, difference);
  }
  return byService;
}

/** A value that the device reports without saying whether it is set does not change by being owned. */
function differenceOf(before: Item | undefined, after: Item): Difference | undefined {
  const { path } = after;
  const stood = before?.kind === "leaf" && before.origin === "unknown" ? { ...before, origin: "set" as const } : before;
  if (before !== undefined && stood !== undefined && [before, stood].some((each) => itemsEqualButTypes(each, after)))
    return undefined;
  if (after.kind === "order") return { change: "reorder", path };
  const [old, wanted] = [before && itemValue(before), itemValue(after)];
  const isDefault = before?.kind === "leaf" && before.origin === "default";
  const change = before === undefined || isDefault ? "create" : "update";
  if (after.kind !== "leaf" || wanted?.kind !== "plain" || old?.kind === "sealed") return { change, path };
  return { change, path, ...(change === "update" && { before: old?.text }), after: wanted.text };
}
