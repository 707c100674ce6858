/** Holds the subscriptions that the server assigns to this worker, and reports their state and events. */
import { randomUUID } from "node:crypto";
import { setTimeout as pause } from "node:timers/promises";
import type { Logger } from "pino";
import type { Assignment } from "../../../contract/api/workers/views.ts";
import type { SubscriptionClient } from "../../../runtime/api/server-client.ts";
import type { DeviceDocuments } from "../device-documents.ts";
import { DeviceSubscription, type Subscribe } from "./device-subscription.ts";
import type { DeviceReference } from "../../../contract/device-reference.ts";
import { ProviderError, ProviderErrorCode } from "../../../providers/error.ts";
import { type ConfigEvent, canWatchConfig } from "../../../providers/subscribe.ts";
import { type SessionServices, openDevice } from "../device-session.ts";

interface HolderOptions extends SessionServices {
  readonly documents: DeviceDocuments;
  readonly server: SubscriptionClient;
  readonly sites: readonly string[];
  readonly logger: Logger;
}

const REPORT_MS = 2000;
/** Subscriptions run on the main thread, which no message may exhaust. */
const MAX_MESSAGE_BYTES = 4 * 2 ** 20;

/** Returns the function that stops it. */
export function holdSubscriptions(options: HolderOptions): () => Promise<void> {
  const stop = new AbortController();
  const ended = hold(options, stop.signal);
  return () => {
    stop.abort();
    return ended;
  };
}

async function hold(options: HolderOptions, signal: AbortSignal): Promise<void> {
  const { server, sites, logger } = options;
  const worker = randomUUID();
  const held = new Map<string, DeviceSubscription>();
  const subscribe: Subscribe = async function* (device, stop) {
    yield* configEvents(options, await server.deviceReference(device), stop);
  };
  while (await pause(REPORT_MS, true, { signal }).catch(() => false)) {
    try {
      const subscriptions = [...held.values()].map(({ report }) => report);
      follow(await server.reportSubscriptions({ worker, sites, subscriptions }), held, subscribe);
    } catch (error) {
      // Subscriptions stay open while the server is away; the next report has their events.
      logger.debug({ err: error }, "cannot report subscriptions");
    }
  }
  if (held.size === 0) return;
  follow({}, held, subscribe);
  await server.reportSubscriptions({ worker, sites: [], subscriptions: [] }).catch(() => undefined);
}

function follow(assignment: Assignment, held: Map<string, DeviceSubscription>, subscribe: Subscribe): void {
  for (const [device, subscription] of held) {
    if (assignment[device] === subscription.version) continue;
    subscription.stop();
    held.delete(device);
  }
  for (const [device, version] of Object.entries(assignment))
    if (!held.has(device)) held.set(device, new DeviceSubscription(device, version, subscribe));
}

/** Opens a session that outlasts activities, and yields the device's notifications. Throws when the session ends. */
async function* configEvents(
  options: HolderOptions,
  device: DeviceReference,
  signal: AbortSignal,
): AsyncGenerator<ConfigEvent> {
  const { documents } = options;
  const { profile } = await documents.knowledgeOf(device);
  const request = { ...options, device, profile, maxMessageBytes: MAX_MESSAGE_BYTES };
  const { connection, gates, trace } = await openDevice(request, { signal, deadline: Infinity });
  try {
    if (!canWatchConfig(connection))
      throw new ProviderError({
        code: ProviderErrorCode.CapabilityMissing,
        message: `no change notifications over ${device.provider}`,
      });
    yield* connection.watchConfig(await documents.schemaOf(device));
    gates.succeeded();
  } catch (error) {
    trace?.failed(error);
    throw gates.failed(error);
  } finally {
    await connection.close();
  }
}
