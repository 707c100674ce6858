/** The unsubmitted change of a user. The browser keeps it without its secrets, and without its permissions. */
import { omitSecrets } from "../../../codec/cli/typed/omit-secrets.ts";
import type { RequestDetails } from "../changes/request-fields.tsx";
import { keepForUser, readForUser } from "../identity/user-storage.ts";

export interface Draft {
  /** As typed: names or a selector. */
  readonly devices: string;
  readonly text: string;
  readonly details: RequestDetails;
}

const KEY = "draft";
/** Each key press searches the whole text for secrets. */
const MAX_CHARACTERS = 100_000;

export function storedDraft(user: string): Draft | undefined {
  try {
    const { devices, text, details } = JSON.parse(readForUser(user, KEY) ?? "{}") as Partial<Draft>;
    return typeof devices === "string" && typeof text === "string" && details ? { devices, text, details } : undefined;
  } catch {
    return undefined;
  }
}

/** Returns false if the draft cannot be kept. */
export function storeDraft(user: string, draft: Draft): boolean {
  const fits = draft.text.length <= MAX_CHARACTERS;
  if (fits && draft.text.trim() !== "")
    return keepForUser(user, KEY, JSON.stringify({ ...draft, text: omitSecrets(draft.text) }));
  endDraft(user);
  return fits;
}

export function endDraft(user: string): void {
  keepForUser(user, KEY, undefined);
}
