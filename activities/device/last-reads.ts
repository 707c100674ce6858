/**
 * What the latest whole read of each device gave, as digests, so that a drift check of an unchanged device parses and
 * compares nothing. Reply digests cover secrets in clear text, so they stay in this process's memory.
 */
import { LRUCache } from "lru-cache";
import type { PlanTarget } from "../../contract/activities/observation.ts";
import type { DeviceReference } from "../../contract/device-reference.ts";
import type { ScopeSummary } from "../../contract/workflows/observation.ts";
import { digestOf } from "../../graph/canonical-json.ts";
import type { ConfigRead } from "../../providers/read.ts";
import { cacheEntries } from "../../runtime/cache-budget.ts";
import type { KeptRead } from "../../contract/read-report.ts";

/** The documents that were stored for a read. */
export interface StoredRead {
  /** Digest of the ObservationDocument. */
  readonly observation: string;
  /** Digest of its content. */
  readonly content: string;
  readonly scope: ScopeSummary;
  /** For running history. Undefined if the unmanaged nodes could not be stored. */
  readonly kept: KeptRead | undefined;
}

export interface LastRead extends StoredRead {
  readonly reply: string;
}

interface Entry extends LastRead {
  readonly reading: string;
  /** A goal with the bytes of the content is known to be in sync. */
  readonly isPlain: boolean;
  /** The comparison that found it in sync. */
  readonly inSyncWith?: string;
}

/** Under 1 KB each. */
const MAX_DEVICES = cacheEntries("lastReads", 1000);

export class LastReads {
  readonly #entries = new LRUCache<string, Entry>({ max: MAX_DEVICES });
  readonly #secrets: { readonly keyId: string };

  constructor(secrets: { readonly keyId: string }) {
    this.#secrets = secrets;
  }

  /** `knowledge` is the digest of the profile that the device was read with. */
  remember(device: DeviceReference, knowledge: string, read: ConfigRead, stored: StoredRead): void {
    if (read.reply?.roots !== read.tree.roots || stored.kept === undefined) return;
    this.#entries.set(device.id, {
      ...stored,
      reply: read.reply.digest,
      reading: this.#readingOf({ ...device, knowledge }),
      isPlain: read.basicMode === "explicit" && (read.unmanaged ?? []).length === 0,
    });
  }

  /** The planner found no difference between this observation and the target. */
  markInSync(target: PlanTarget, observation: string): void {
    const entry = this.#entries.get(target.device.id);
    if (entry?.observation === observation)
      this.#entries.set(target.device.id, { ...entry, inSyncWith: comparisonOf(target) });
  }

  /** The latest read, if the device is in sync with the target as long as it gives the same reply. */
  inSync(target: PlanTarget): LastRead | undefined {
    const entry = this.#entries.get(target.device.id);
    if (entry?.reading !== this.#readingOf(target.device)) return undefined;
    const isGoal = entry.isPlain && entry.content === target.goalBefore && target.unmanaged?.accepted === undefined;
    return isGoal || entry.inSyncWith === comparisonOf(target) ? entry : undefined;
  }

  /** Everything beside the reply that an observation depends on. */
  #readingOf({ provider, providerOptions, moduleSet, knowledge }: DeviceReference): string {
    return digestOf(JSON.stringify([provider, providerOptions, moduleSet, knowledge, this.#secrets.keyId]));
  }
}

/** Everything beside the observation that the verdict depends on. An earlier goal only explains differences. */
function comparisonOf({ goalBefore, validationPolicy, unmanaged }: PlanTarget): string {
  return JSON.stringify([goalBefore, validationPolicy, unmanaged]);
}
