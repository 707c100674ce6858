/**
 * Learned device behaviour is stored as a condition, so snapshots and backups keep it. The condition names its
 * document.
 */
import {
  type DeviceMemory,
  type GuessedOrder,
  type Lesson,
  emptyMemory,
  remember,
} from "../../../../plan/device/device-memory.ts";
import { canonicalJson } from "../../../../graph/canonical-json.ts";
import type { ConditionEntry } from "../../../../graph/journal/record.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { clearCondition, setCondition } from "../../transactions/device-conditions.ts";
import { SECRET_UNCONFIRMED, unconfirmedSecretsText } from "./unconfirmed-secrets.ts";

type Store = Pick<GraphStore, "condition" | "recordCondition" | "documents" | "device">;

const TAUGHT = "Taught";

interface MemoryDocument extends DeviceMemory {
  readonly format: "tenure-device-memory/1";
}

export async function readMemory(store: Store, device: string): Promise<DeviceMemory> {
  const digest = (await store.condition({ kind: "device", id: device }, TAUGHT))?.observation;
  if (digest === undefined) return emptyMemory;
  const { format: _format, ...memory } = JSON.parse(await store.documents.getText(digest)) as MemoryDocument;
  return memory;
}

/** Durable and idempotent. The caller holds the device's lock, so updates do not race. */
export async function recordBehaviour(store: Store, device: string, learned: Lesson): Promise<void> {
  const memory = remember(await readMemory(store, device), learned);
  const document: MemoryDocument = { format: "tenure-device-memory/1", ...memory };
  await store.recordCondition({
    subject: { kind: "device", id: device },
    type: TAUGHT,
    ...summaryOf(memory),
    path: undefined,
    revision: undefined,
    observation: await store.documents.put(canonicalJson(document)),
  });
  await recordUnconfirmedSecrets(store, device, memory);
}

async function recordUnconfirmedSecrets(store: Store, id: string, { unconfirmedSecrets }: DeviceMemory): Promise<void> {
  const type = SECRET_UNCONFIRMED;
  const name = unconfirmedSecrets && (await store.device(id))?.name;
  const message = unconfirmedSecretsText(name ?? id, unconfirmedSecrets);
  if (message === undefined)
    await clearCondition(store, id, { type, reason: "Replaced", message: "no secret is in doubt" });
  else await setCondition(store, id, { type, status: "true", reason: "Unanswered", message });
}

export async function addGuessedOrders(store: Store, device: string, added: readonly GuessedOrder[]): Promise<void> {
  if (added.length === 0) return;
  const { guessedOrders = [] } = await readMemory(store, device);
  await recordBehaviour(store, device, { guessedOrders: [...guessedOrders, ...added] });
}

/** An import has recorded the real ones. */
export async function forgetGuessedOrders(store: Store, device: string): Promise<void> {
  const { guessedOrders } = await readMemory(store, device);
  if (guessedOrders !== undefined) await recordBehaviour(store, device, { guessedOrders: [] });
}

const SHOWN_PATHS = 3;

function summaryOf({ secrets, refusedDeletes }: DeviceMemory): Pick<ConditionEntry, "status" | "reason" | "message"> {
  const paths = refusedDeletes.slice(0, SHOWN_PATHS).map(({ path }) => path);
  const more = refusedDeletes.length - paths.length;
  const parts = [
    ...(paths.length > 0 ? [`refuses to delete ${paths.join(", ")}${more > 0 ? ` and ${more} more` : ""}`] : []),
    ...(secrets.length > 0 ? [`secrets that it returns encoded: ${secrets.length}`] : []),
  ];
  return {
    status: parts.length > 0 ? "true" : "false",
    reason: paths.length > 0 ? "DeleteRefused" : "SecretsRead",
    message: parts.join("; ") || "no learned behaviour",
  };
}
