/** What was parsed of each device's configuration replies, for all protocols. Every read still goes to the device. */
import { hash } from "node:crypto";
import { isDeepStrictEqual } from "node:util";
import { LRUCache } from "lru-cache";
import type { ReadTree } from "../../codec/data-scope.ts";
import type { ReplyMemory, ReplyRuns } from "../../codec/entry-runs.ts";
import type { DialectUse } from "../../codec/xml/xml-dialect.ts";
import type { Result } from "../../model/diagnostic.ts";
import type { Schema } from "../../model/schema.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { cacheBytes, expiresAfter } from "../../runtime/cache-budget.ts";
import { RunCache } from "./run-cache.ts";

export interface ParsedReply {
  readonly result: Result<ReadTree>;
  readonly dialectUse?: DialectUse;
  readonly runs: ReplyRuns;
}

/** What a result depends on besides the reply. */
interface Reading {
  readonly schema: Schema;
  readonly profile: DeviceProfile;
  readonly defaultsMode: string;
  /** With the options of its reader. */
  readonly encoding: string;
}

export interface ReplyKey extends Reading {
  readonly digest: string;
  readonly bytes: number;
}

interface Entry extends ReplyKey, ParsedReply {
  /** On the monotonic clock. */
  readonly expiresAt: number;
}

/** Before and after a change. */
const REPLIES_PER_DEVICE = 2;
const REPLY_MS = 120_000;

/** A transaction reads the same replies several times. Their trees hold secrets in clear text, so they expire. */
const replies = new LRUCache<string, readonly Entry[]>({
  max: 1000,
  maxSize: cacheBytes("replies"),
  sizeCalculation: (entries) => Math.ceil(1.5 * entries.reduce((sum, { bytes }) => sum + bytes, 1)),
  ...expiresAfter(REPLY_MS),
});

const latestRuns = new RunCache<Reading>(cacheBytes("entryRuns"), cacheBytes("compressedRuns"));

function isSameReading(a: Reading, b: Reading): boolean {
  return (
    a.schema === b.schema &&
    a.encoding === b.encoding &&
    a.defaultsMode === b.defaultsMode &&
    isDeepStrictEqual(a.profile, b.profile)
  );
}

export function recallReply(target: string, key: ReplyKey): ParsedReply | undefined {
  return replies.get(target)?.find((each) => each.digest === key.digest && isSameReading(each, key));
}

export function replyMemory(target: string, reading: Reading): ReplyMemory {
  const latest = latestRuns.get(target);
  return {
    runs: latest !== undefined && isSameReading(latest.reading, reading) ? latest.runs : [],
    entries: replies.peek(target)?.[0]?.runs,
    digestOf: (text) => hash("sha256", text, "base64"),
  };
}

export function rememberReply(target: string, entry: ReplyKey & ParsedReply): void {
  const { schema, profile, defaultsMode, encoding, runs } = entry;
  const now = performance.now();
  const others =
    replies.get(target)?.filter(({ digest, expiresAt }) => digest !== entry.digest && expiresAt > now) ?? [];
  const kept = [{ ...entry, expiresAt: now + REPLY_MS }, ...others].slice(0, REPLIES_PER_DEVICE);
  // Frequent reads of a device must not keep its earlier reply alive.
  const ttl = Math.ceil(Math.min(...kept.map(({ expiresAt }) => expiresAt)) - now);
  replies.set(target, kept, { ttl });
  if (runs.size > 0)
    latestRuns.set(target, { reading: { schema, profile, defaultsMode, encoding }, runs: [...runs.keys()] });
}

/** For a protocol that has the whole reply before it parses. `parse` is called unless a recent reply had the same key. */
export function parseOnce(
  target: string,
  key: ReplyKey,
  parse: (memory: ReplyMemory) => ParsedReply,
): Result<ReadTree> {
  const parsed = recallReply(target, key) ?? parse(replyMemory(target, key));
  rememberReply(target, { ...key, ...parsed });
  return parsed.result;
}

export function forgetReplies(): void {
  replies.clear();
}

export function compressRuns(): void {
  latestRuns.compressAll();
}

export function forgetRuns(): void {
  latestRuns.clear();
}
