/** Compares the section of a device with what a review could have shown without reading it. */
import { must } from "../../../../graph/documents/typed-documents.ts";
import { cliNotes } from "../../../../plan/documents/cli-notes.ts";
import { type StoredText, coded } from "../../../../model/coded-text.ts";
import { isWithin, listPathText } from "../../../../model/path.ts";
import type { Schema } from "../../../../model/schema.ts";
import { operationChanges } from "../../../../plan/approval/node-changes.ts";
import { operationsFromDocuments } from "../../../../plan/documents/operation-json.ts";
import { type PlanSection, computedEffects, withoutHarmless } from "../../../../plan/documents/plan-document.ts";
import type { DeviceWrites } from "../../../../services/desired-state.ts";

const RISKY_CLASSES = ["management-path", "whole-device", "session-reset"] as const;

/** Whether the operations touch only nodes that the writes change, and the device had their old desired values. */
export function followsWrites(schema: Schema, section: PlanSection, writes: DeviceWrites | undefined): boolean {
  if (section.findings.some((each) => each.kind === "drift" && each.scope === "touched")) return false;
  const put = new Set(writes?.put.map(({ item }) => item.path));
  const removed = new Set(writes?.remove);
  const operations = must("plan section", operationsFromDocuments(schema, section.operations));
  return operations.flatMap(operationChanges).every(({ path, effect }) => {
    if (effect === "delete") return isWithin(path, removed);
    return put.has(effect === "move" ? listPathText(path) : path);
  });
}

/** What a review warns of besides the operations. */
export function risksOf({ effects, impact, cli, credentials, findings }: PlanSection): readonly StoredText[] {
  const breaksRule = findings.some(({ kind }) => kind === "validation");
  const deletesUnmanaged = findings.some((each) => each.kind === "unmanaged" && each.effect === "deleted");
  const named = [
    ...RISKY_CLASSES.filter((name) => (impact[name] ?? 0) > 0),
    ...(credentials === undefined ? [] : ["credentials"]),
    ...(breaksRule ? ["validation"] : []),
    ...(deletesUnmanaged ? ["unmanaged"] : []),
  ];
  return [
    ...withoutHarmless(computedEffects(effects)).map(({ operations: _paths, filter: _filter, ...text }) => text),
    ...cliNotes(cli).unsure,
    ...named.map((name) => coded(name, [], name)),
  ];
}
