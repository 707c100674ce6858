import { join } from "node:path";
import { openFoldedLog } from "../../../graph/disk/folded-log.ts";
import type { GraphStore } from "../../../graph/store.ts";
import { signerOf } from "./send-webhook.ts";
import type { WebhookSettings } from "./settings.ts";
import { type QueueContext, WebhookQueue } from "./webhook-queue.ts";
import type { Tasks } from "../../base/tasks.ts";

export interface RunningWebhooks {
  readonly queues: readonly WebhookQueue[];
  /** Resolves when every webhook knows where its events start. */
  readonly positioned: Promise<void>;
  readonly close: () => Promise<void>;
}

interface WebhookOptions {
  readonly store: GraphStore;
  readonly tasks: Tasks;
  readonly publicUrl?: string | undefined;
  readonly readNews?: QueueContext["readNews"];
}

/** Runs one delivery loop for each webhook. Rejects if a secret is unusable. */
export async function startWebhooks(
  webhooks: readonly WebhookSettings[],
  { store, tasks, publicUrl, readNews }: WebhookOptions,
): Promise<RunningWebhooks> {
  for (const { secret } of webhooks) if (secret !== undefined) await signerOf(secret);
  const positions = await openPositions(store);
  const disabled = await openDisabled(store, webhooks);
  // The end of the audit log is known only once the graph is open.
  const positioned = setPositions(positions, store, webhooks);
  if (store.graph.isAvailable()) await positioned;
  else positioned.catch(() => undefined);
  const stopping = new AbortController();
  const context = { audit: store.audit, positions, disabled, positioned, publicUrl, readNews, stop: stopping.signal };
  const queues = webhooks.map((settings) => new WebhookQueue(settings, context));
  const loops = queues.map((queue) => tasks.start("webhook", () => queue.deliverPending(), queue.settings.name));
  return {
    queues,
    positioned,
    close: async () => {
      stopping.abort();
      await Promise.allSettled([positioned, ...loops.map((loop) => loop.stop())]);
      await positions.close();
      await disabled.close();
    },
  };
}

function openPositions({ paths, claim }: GraphStore): Promise<QueueContext["positions"]> {
  return openFoldedLog({
    path: join(paths.access, "webhooks.jsonl"),
    name: "webhook log",
    files: claim.files,
    empty: {},
    apply: (_before, { positions }) => positions,
    lazy: true,
  });
}

/** A removed webhook is forgotten. */
async function openDisabled(
  { paths, claim }: GraphStore,
  webhooks: readonly WebhookSettings[],
): Promise<QueueContext["disabled"]> {
  const log: QueueContext["disabled"] = await openFoldedLog({
    path: join(paths.access, "webhooks-disabled.jsonl"),
    name: "log of disabled webhooks",
    files: claim.files,
    empty: {},
    apply: (_before, { disabled }) => disabled,
    lazy: true,
  });
  const kept = Object.entries(log.table).filter(([name]) => webhooks.some((webhook) => webhook.name === name));
  if (kept.length < Object.keys(log.table).length) await log.record(() => ({ disabled: Object.fromEntries(kept) }));
  return log;
}

/** A new webhook starts at the end of the audit log, and a removed one is forgotten. */
async function setPositions(
  log: QueueContext["positions"],
  { audit }: GraphStore,
  webhooks: readonly WebhookSettings[],
): Promise<void> {
  const known = new Map(Object.entries(log.table));
  if (known.size + webhooks.length === 0) return;
  const end = await audit.catchUp();
  await log.record(() => ({
    positions: Object.fromEntries(webhooks.map(({ name }) => [name, Math.min(known.get(name) ?? end, end)])),
  }));
}
