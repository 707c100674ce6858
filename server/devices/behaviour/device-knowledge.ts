/**
 * What is known of a device, as one document: the profile in use, in full, and what this device taught. The owner of the graph writes it, and
 * device workers, who have neither its files nor its journal, work by it. A plan names it, so that it is applied as it was made.
 */
import { LRUCache } from "lru-cache";
import type { KnownDevice } from "../../../plan/device/device-words.ts";
import type { DeviceMemory } from "../../../plan/device/device-memory.ts";
import type { DeviceProfile } from "../../../plan/device/device-profile.ts";
import { type ReadDocument, canonicalText, readFormat } from "../../../graph/documents/typed-documents.ts";

interface KnowledgeDocument {
  readonly format: "tenure-device-knowledge/1";
  readonly profile: DeviceProfile;
  readonly memory: DeviceMemory;
}

export interface DeviceKnowledge {
  /** Digest of the document. */
  readonly knowledge: string;
  readonly profile: DeviceProfile;
  /** For comparisons. */
  readonly device: KnownDevice;
}

export function knowledgeDocument(profile: DeviceProfile, memory: DeviceMemory): string {
  return canonicalText({ format: "tenure-device-knowledge/1", profile, memory } satisfies KnowledgeDocument);
}

/** Most devices of a fleet share one document, and what is derived from a profile is cached on its objects. */
const parsed = new LRUCache<string, DeviceKnowledge>({ max: 500 });

export async function readKnowledge(read: ReadDocument, knowledge: string): Promise<DeviceKnowledge> {
  const known = parsed.get(knowledge);
  if (known !== undefined) return known;
  const { profile, memory } = await readFormat<KnowledgeDocument>(read, knowledge, "tenure-device-knowledge/1");
  const result = parsed.get(knowledge) ?? { knowledge, profile, device: { quirks: profile.quirks, memory } };
  parsed.set(knowledge, result);
  return result;
}

/** Profiles that the owner of the graph was given as files, by the name of their provider. */
export type GivenProfiles = Readonly<Record<string, readonly DeviceProfile[]>>;

interface ProfilesDocument {
  readonly format: "tenure-profiles/1";
  readonly profiles: GivenProfiles;
}

export function profilesDocument(profiles: GivenProfiles): string {
  return canonicalText({ format: "tenure-profiles/1", profiles } satisfies ProfilesDocument);
}

export async function readProfiles(read: ReadDocument, digest: string | undefined): Promise<GivenProfiles> {
  if (digest === undefined) return {};
  return (await readFormat<ProfilesDocument>(read, digest, "tenure-profiles/1")).profiles;
}
