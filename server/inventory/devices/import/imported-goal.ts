/** The goal after a first import has the bytes of the imported content, so the first check or plan need not render it. */
import type { Item } from "../../../../model/item.ts";
import type { DesiredDevice, RevisionBody } from "../../../../services/desired-state.ts";
import type { CurrentGoals } from "../current-goals.ts";

interface RecordedImport {
  readonly before: DesiredDevice;
  readonly body: RevisionBody;
  readonly revision: number;
  readonly moduleSet: string;
  /** Digest of the content document whose nodes are all imported. `items` are those given to the import. */
  readonly content: string;
  readonly items: readonly Item[];
}

export async function noteImportedGoal(goals: CurrentGoals, recorded: RecordedImport): Promise<void> {
  const { before, body, revision, moduleSet, content, items } = recorded;
  const writes = body.devices.find(({ device }) => device === before.device);
  if (before.items.size + before.links.length > 0 || writes?.put.length !== items.length) return;

  // Content annotates other origins than `set`; a goal does not.
  const isContent = writes.put.every(({ item }) => item.kind !== "leaf" || item.origin === "set");
  if (isContent && writes.putLinks.length === 0)
    await goals.set(
      before.device,
      { written: revision, moduleSet, goal: content, owners: { document: undefined } },
      revision,
    );
}
