/** What desired state takes from devices: what differs, not what a device only says otherwise. */
import { treeFromItems } from "../../codec/items.ts";
import type { ObservationDocument } from "../../contract/documents.ts";
import { recordLesson } from "../../graph/device-memory.ts";
import type { DataTree } from "../../model/tree.ts";
import { isLesson } from "../../plan/device/device-memory.ts";
import { inWordsOf, speaksOtherwise } from "../../plan/device/device-words.ts";
import type { RevisionBody } from "../../services/desired-state.ts";
import { retypeItem } from "../../services/retype.ts";
import { readKnowledge } from "../device-knowledge.ts";
import type { GraphContext } from "./graph-context.ts";
import { lessonOfTaking, takenSecrets } from "../lessons.ts";

/**
 * What the device shows, with the words of desired state wherever it means the same. As it is for a device that has no desired state yet, or
 * whose desired state does not fit its present modules as a whole.
 */
export async function inDesiredWords(
  context: GraphContext,
  { device, moduleSet, knowledge }: ObservationDocument,
  shown: DataTree,
): Promise<DataTree> {
  if (knowledge === undefined) return shown;
  const { device: known } = await readKnowledge(context.read, knowledge);
  const { schema } = shown;
  if (!speaksOtherwise(schema, known.quirks)) return shown;
  const desired = await context.store.desiredDevice(device);
  if (desired === undefined) return shown;
  const items = [...desired.items.values()].map(({ item }) =>
    desired.moduleSet === moduleSet ? item : retypeItem(item, schema).item,
  );
  const wanted = treeFromItems(schema, items);
  return wanted.kind === "ok" ? inWordsOf(wanted.value, shown, known, { kind: "desired" }).tree : shown;
}

/** Keeps how devices show the secrets that the revision took from them. The same revision twice teaches once. */
export async function learnFromRevision(context: GraphContext, body: RevisionBody): Promise<void> {
  for (const writes of body.devices) {
    if (takenSecrets(writes).length === 0) continue;
    const device = await context.device(writes.device);
    const schema = await context.schemaOf(writes.moduleSet ?? device.moduleSet ?? "");
    const lesson = lessonOfTaking(writes, schema, context.quirksOf(device));
    if (isLesson(lesson)) await recordLesson(context.store, device.id, lesson);
  }
}
