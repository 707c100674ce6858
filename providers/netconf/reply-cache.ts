/**
 * The parsed form of a device's latest get-config replies. A transaction reads the same two configurations about ten
 * times. Every read goes to the device; only a reply with the same bytes is not parsed again.
 */
import { isDeepStrictEqual } from "node:util";
import { getHeapStatistics } from "node:v8";
import { LRUCache } from "lru-cache";
import type { ReadTree } from "../../codec/data-scope.ts";
import type { DialectUse } from "../../codec/xml/xml-dialect.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";

export interface ParsedReply {
  readonly result: Result<ReadTree>;
  readonly dialectUse: DialectUse;
}

/** Everything that the result depends on. */
export interface ReplyKey {
  readonly digest: string;
  readonly bytes: number;
  readonly schema: Schema;
  readonly profile: DeviceProfile;
  readonly defaultsMode: string;
}

type Entry = ReplyKey & ParsedReply;

/** Before and after a change. */
const REPLIES_PER_DEVICE = 2;

/** Trees hold secrets as the device showed them, so they expire. */
const replies = new LRUCache<string, readonly Entry[]>({
  max: 1000,
  maxSize: Math.floor(Math.min(80 * 1024 * 1024, getHeapStatistics().heap_size_limit / 48)),
  sizeCalculation: (entries) => entries.reduce((sum, { bytes }) => sum + bytes, 1),
  ttl: 120_000,
  ttlAutopurge: true,
});

export function recallReply(target: string, key: ReplyKey): ParsedReply | undefined {
  return replies
    .get(target)
    ?.find(
      ({ digest, schema, profile, defaultsMode }) =>
        digest === key.digest &&
        schema === key.schema &&
        isDeepStrictEqual(profile, key.profile) &&
        defaultsMode === key.defaultsMode,
    );
}

export function rememberReply(target: string, entry: Entry): void {
  const others = replies.get(target)?.filter(({ digest }) => digest !== entry.digest) ?? [];
  replies.set(target, [entry, ...others].slice(0, REPLIES_PER_DEVICE));
}

export function forgetReplies(): void {
  replies.clear();
}
