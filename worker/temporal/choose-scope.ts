/** Decides which names a data directory uses in a shared namespace; see contract/temporal/temporal-scope.ts. */
import type { Client } from "@temporalio/client";
import type { Logger } from "pino";
import { TaskQueue } from "../../contract/temporal/task-queue.ts";
import { hasPollers } from "../../runtime/temporal/pollers.ts";
import { type Storage, readIdentity, writeIdentity } from "./directory-identity.ts";

/** Id, type and queue of a workflow that no worker runs. Its memo names the holder of the plain names. */
const CLAIM = "tenure-namespace-claim";

interface Directory extends Storage {
  /** `isNew`: created by this start. An older one without an identity may have open workflows under the plain names. */
  readonly claim: Storage["claim"] & { readonly isNew: boolean };
}

/** Needs: this process holds the data directory's lock. */
export async function chooseScope(client: Client, store: Directory, logger: Logger): Promise<string> {
  const { id, names, inode } =
    (await readIdentity(store)) ?? (await writeIdentity(store, store.claim.isNew ? "unused" : "plain"));
  if (inode !== (await store.claim.storageId())) {
    throw new Error(
      `Data directory ${store.paths.folder} was copied or moved, and would take the Temporal tasks of its original.\n` +
        "  If it replaces the original:      tenure temporal adopt\n" +
        "  If it runs beside the original:   tenure temporal detach",
    );
  }
  const mayClaim = names === "plain" || (names === "unused" && !(await arePlainNamesInUse(client)));
  const chosen = mayClaim && (await claim(client, id)) ? "plain" : "scoped";
  if (chosen !== names) await writeIdentity(store, chosen, id);
  if (names === "plain" && chosen === "scoped")
    logger.warn("another data directory holds this Temporal namespace; cancel any open plans and create them again");
  return chosen === "plain" ? "" : `${id}:`;
}

/** Finds the users that make no claim: an earlier release, and the owner of a development server. */
async function arePlainNamesInUse(client: Client): Promise<boolean> {
  const open = await client.workflow.count(`TaskQueue = "${TaskQueue.workflows}" AND ExecutionStatus = "Running"`);
  return open.count > 0 || hasPollers(client, TaskQueue.control);
}

/** Atomic, because Temporal runs only one workflow of an id. */
async function claim(client: Client, id: string): Promise<boolean> {
  const handle = await client.workflow.start(CLAIM, {
    workflowId: CLAIM,
    taskQueue: CLAIM,
    workflowIdConflictPolicy: "USE_EXISTING",
    memo: { dataDirectory: id },
  });
  return (await handle.describe()).memo?.["dataDirectory"] === id;
}
