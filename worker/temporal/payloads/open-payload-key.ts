/**
 * The key of Temporal's payloads. It is apart from the secrets key, so that workflow workers cannot decrypt secrets, and
 * open workflows outlast the rotation or loss of that key. Backups omit it, as they omit the workflows.
 */
import { randomBytes } from "node:crypto";
import { join } from "node:path";
import type { Client } from "@temporalio/client";
import proto from "@temporalio/proto";
import type { Logger } from "pino";
import { payloadKeySchema } from "../../../contract/api/workers/views.ts";
import type { PayloadKey } from "../../../contract/temporal/payload-key.ts";
import { readIfThere } from "../../../graph/backup/backup-files.ts";
import { replaceFile } from "../../../graph/disk/files.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { ENCRYPTED, epochMs } from "../../../runtime/temporal/payloads/payload-codec.ts";
import type { TemporalSettings } from "../../../runtime/temporal/settings.ts";
import { ignoreClosed, runningQuery, workflowsQuery } from "../../../runtime/temporal/temporal-client.ts";
import { withClient } from "../../../runtime/temporal/with-client.ts";

const { History } = proto.temporal.api.history.v1;

/** For reading every open history once. */
const TIMEOUT_MS = 600_000;

interface Namespace {
  readonly temporal: TemporalSettings;
  readonly scope: string;
  readonly logger: Logger;
}

/** Creates the key if there is none. Needs: no worker of this data directory runs without it. */
export async function openPayloadKey({ paths, claim }: GraphStore, namespace: Namespace): Promise<PayloadKey> {
  const file = join(paths.access, "payload-key.json");
  const stored = await readIfThere(claim.files, file);
  if (stored !== undefined) return parseKey(file, stored);
  const { temporal, scope, logger } = namespace;
  const since = claim.isNew ? 0 : await withClient(temporal, (client) => takeOver(client, scope, logger), TIMEOUT_MS);
  const key = { key: randomBytes(32).toString("base64"), since };
  await claim.files.makeFolder(paths.access);
  await replaceFile(claim.files, file, `${file}.tmp`, Buffer.from(`${JSON.stringify(key)}\n`));
  await claim.files.syncFolder(paths.access);
  return key;
}

function parseKey(file: string, bytes: Uint8Array): PayloadKey {
  try {
    return payloadKeySchema.parse(JSON.parse(Buffer.from(bytes).toString()));
  } catch {
    // The cause would quote the key.
    throw new Error(`${file} is damaged. To continue without the open workflows, delete it`);
  }
}

/**
 * Returns the time just after the last event of any workflow, by Temporal's clock alone. Terminates the workflows of a
 * lost key, which could never continue. The server then treats them as lost by Temporal.
 */
async function takeOver(client: Client, scope: string, logger: Logger): Promise<number> {
  let latest = 0;
  for await (const { workflowId, runId } of client.workflow.list({ query: runningQuery(scope) })) {
    const handle = client.workflow.getHandle(workflowId, runId);
    const history = await handle.fetchHistory();
    latest = Math.max(latest, ...(history.events ?? []).slice(-1).map(({ eventTime }) => epochMs(eventTime)));
    if (!Buffer.from(History.encode(history).finish()).includes(ENCRYPTED)) continue;
    logger.warn({ workflowId }, "the payload key of this workflow is lost; terminating it");
    await handle.terminate("Tenure lost its payload key").catch(ignoreClosed);
  }
  return afterClosed(client, scope, latest + 1);
}

/** A query replays a closed workflow, so its payloads must stay readable too. Temporal lists the latest first. */
async function afterClosed(client: Client, scope: string, since: number): Promise<number> {
  const query = `${workflowsQuery(scope)} AND CloseTime >= "${new Date(since).toISOString()}"`;
  for await (const { closeTime } of client.workflow.list({ query, pageSize: 1 }))
    if (closeTime !== undefined) return afterClosed(client, scope, Math.max(since, closeTime.getTime()) + 1);
  return since;
}
