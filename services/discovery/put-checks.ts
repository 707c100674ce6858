/** The checks that the server makes of a proposed put. Each objection names the services that cause it. */
import { treeFromItems } from "../../codec/items.ts";
import type { Diagnostic } from "../../model/diagnostic.ts";
import type { Item } from "../../model/item.ts";
import { appendTo } from "../../model/grouped.ts";
import { subtreeRoots } from "../../model/path.ts";
import { type DesiredDevice, itemsAfter } from "../desired-state.ts";
import type { Proposal, PutInstance } from "../ownership/propose.ts";
import { DesiredChange } from "../ownership/unsent-nodes.ts";
import type { Objection } from "./findings.ts";
import { type DiscoveryTarget, type Objections, objectionOf } from "./trials.ts";

/** A put is refused if it states a node that the device would not get, even an unchanged one. `real` is given for an emptied device. */
export function unsentObjections(
  puts: readonly PutInstance[],
  proposal: Proposal,
  target: DiscoveryTarget,
  real?: DesiredDevice,
): Objections {
  const { id, desired: before, schema, policy, quirks = { reserved: [] } } = target;
  const objections = new Map<string, Objection>();
  for (const writes of proposal.body.devices) {
    const change = new DesiredChange({ before, real, writes, schema, policy, quirks });
    const all = change.refusals(proposal.wishes.flatMap(({ put }) => put));
    if (all.length === 0) continue;
    objections.set("", objectionOf("refused", all));
    const after = new Map(itemsAfter(before, writes).map((item) => [item.path, item]));
    for (const { name, yields } of puts) {
      const owned = (yields.get(id) ?? []).filter(({ relation }) => relation === "owns");
      const errors = change.refusals(owned.flatMap(({ text }) => after.get(text) ?? []));
      if (errors.length > 0) objections.set(name, objectionOf("refused", errors));
    }
  }
  return objections;
}

/** A put is refused if its `result` does not fit the device's schema. */
export function misfitObjections(
  puts: readonly PutInstance[],
  result: readonly Item[],
  { id, schema }: DiscoveryTarget,
): Objections {
  const tree = treeFromItems(schema, result);
  if (tree.kind === "ok") return new Map();
  const byPath = new Map<string, Diagnostic[]>();
  for (const each of tree.diagnostics)
    for (const place of each.places) if (place.kind === "instance") appendTo(byPath, place.path, each);
  const objections = new Map<string, Objection>();
  for (const { name, yields } of puts) {
    const owned = (yields.get(id) ?? []).filter(({ relation, absent }) => relation === "owns" && absent !== true);
    const errors = owned.flatMap(({ text }) => subtreeRoots(text)).flatMap((root) => byPath.get(root) ?? []);
    if (errors.length > 0) objections.set(name, objectionOf("refused", errors));
  }
  return objections;
}
