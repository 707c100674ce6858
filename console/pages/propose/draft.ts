/** The unsubmitted change of a user. The browser keeps it without its secrets, and without its permissions. */
import { omitSecrets } from "../../../codec/cli/typed/omit-secrets.ts";
import type { RequestDetails } from "../changes/request-fields.tsx";
import { keepForUser, readForUser } from "../identity/user-storage.ts";

/** Some devices and their lines. */
export interface Part {
  /** It stays the same when other parts are removed. */
  readonly key: number;
  /** As typed: names or a selector. */
  readonly devices: string;
  readonly text: string;
}

export interface Draft {
  /** At least one. */
  readonly parts: readonly Part[];
  readonly details: RequestDetails;
}

const KEY = "draft";
/** Each key press searches the whole text for secrets. */
const MAX_CHARACTERS = 100_000;

/** Like the request, it has the first part at its top. */
interface StoredDraft extends Partial<Omit<Part, "key">> {
  readonly also?: readonly Partial<Omit<Part, "key">>[];
  readonly details?: RequestDetails;
}

export function storedDraft(user: string): Draft | undefined {
  try {
    const { also = [], details, ...first } = JSON.parse(readForUser(user, KEY) ?? "{}") as StoredDraft;
    const parts = [first, ...also].flatMap(({ devices, text }, index) =>
      typeof devices === "string" && typeof text === "string" ? { key: index + 1, devices, text } : [],
    );
    return parts.length > 0 && details ? { parts, details } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns false if the draft cannot be kept. */
export function storeDraft(user: string, { parts, details }: Draft): boolean {
  const fits = parts.reduce((sum, { text }) => sum + text.length, 0) <= MAX_CHARACTERS;
  if (fits && parts.some(({ text }) => text.trim() !== "")) {
    const [first, ...also] = parts.map(({ devices, text }) => ({ devices, text: omitSecrets(text) }));
    return keepForUser(user, KEY, JSON.stringify({ ...first, also, details } satisfies StoredDraft));
  }
  endDraft(user);
  return fits;
}

export function endDraft(user: string): void {
  keepForUser(user, KEY, undefined);
}
