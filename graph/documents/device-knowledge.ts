/**
 * One document with the profile and the learned behaviour of a device. The server writes it for the device workers,
 * which have neither profile files nor journal. A plan names it, so that it is applied as it was planned.
 */
import { LRUCache } from "lru-cache";
import type { KnownDevice } from "../../plan/device/device-words.ts";
import type { DeviceMemory } from "../../plan/device/device-memory.ts";
import type { DeviceProfile } from "../../plan/device/device-profile.ts";
import { type ReadDocument, canonicalText, readFormat, requireFormat } from "./typed-documents.ts";
import { cacheBytes, countedBytes } from "../../runtime/cache-budget.ts";

interface KnowledgeDocument {
  readonly format: "tenure-device-knowledge/1";
  readonly profile: DeviceProfile;
  readonly memory: DeviceMemory;
}

export interface DeviceKnowledge {
  /** Digest of the document. */
  readonly knowledge: string;
  readonly profile: DeviceProfile;
  readonly device: KnownDevice;
}

export function knowledgeDocument(profile: DeviceProfile, memory: DeviceMemory): string {
  return canonicalText({ format: "tenure-device-knowledge/1", profile, memory } satisfies KnowledgeDocument);
}

/** Most devices of a fleet share one document, and what is derived from a profile is cached on its objects. */
const parsed = new LRUCache<string, DeviceKnowledge>({ max: 500, maxSize: cacheBytes("knowledge") });

export async function readKnowledge(read: ReadDocument, knowledge: string): Promise<DeviceKnowledge> {
  const known = parsed.get(knowledge);
  if (known !== undefined) return known;
  const text = await read(knowledge);
  const document = JSON.parse(text) as KnowledgeDocument;
  requireFormat(document, knowledge, "tenure-device-knowledge/1");
  const { profile, memory } = document;
  const result = parsed.get(knowledge) ?? { knowledge, profile, device: { quirks: profile.quirks, memory } };
  parsed.set(knowledge, result, { size: countedBytes("knowledge", 2 * text.length, 16) });
  return result;
}

/** The server's profile files, by provider. */
export type GivenProfiles = Readonly<Record<string, readonly DeviceProfile[]>>;

interface ProfilesDocument {
  readonly format: "tenure-profiles/1";
  readonly profiles: GivenProfiles;
}

export function profilesDocument(profiles: GivenProfiles): string {
  return canonicalText({ format: "tenure-profiles/1", profiles } satisfies ProfilesDocument);
}

/** All contacts name the same document, until the server starts with other profiles. */
const parsedProfiles = new LRUCache<string, GivenProfiles>({ max: 1 });

export async function readProfiles(read: ReadDocument, digest: string | undefined): Promise<GivenProfiles> {
  if (digest === undefined) return {};
  const known = parsedProfiles.get(digest);
  if (known !== undefined) return known;
  const { profiles } = await readFormat<ProfilesDocument>(read, digest, "tenure-profiles/1");
  parsedProfiles.set(digest, profiles);
  return profiles;
}
