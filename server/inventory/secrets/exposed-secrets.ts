/** The secrets of a device that history holds in clear text. A condition names them until they are changed. */
import { canonicalText } from "../../../graph/documents/typed-documents.ts";
import { oldestFormat } from "../../../graph/journal/format-marker.ts";
import type { GraphStore } from "../../../graph/store.ts";
import type { SealedValue } from "../../../model/value.ts";
import { namesText } from "../../../plan/text/value-text.ts";
import type { CacheContext, CacheKind } from "../../base/caches.ts";

export const SECRETS_EXPOSED = "SecretsExposed";

/** `path` has no secret. The entry of a list whose key is a secret has no `value`. */
export interface ClearSecret {
  readonly path: string;
  readonly value?: SealedValue;
}

/** The first data format in which a value that looks like a secret is encrypted. */
const GUESSING_FORMAT = 21;

/** Each reply asks, and only `recordExposed` changes the answer. */
const HAD_CLEAR_SECRETS: CacheKind<{ readonly answer: boolean }> = { name: "had-clear-secrets", bytes: () => 0 };

/** Whether some revision, read or plan may hold a secret in clear text. */
export async function hadClearSecrets({ store, caches }: CacheContext): Promise<boolean> {
  const known = caches.get(HAD_CLEAR_SECRETS, "");
  if (known !== undefined) return known.answer;
  const isRecorded = (await store.conditions()).some(({ type }) => type === SECRETS_EXPOSED);
  const isUpgraded = (await oldestFormat(store.paths.journal, store.claim.files)) < GUESSING_FORMAT;
  // `recordExposed` may have run meanwhile.
  const answer = isRecorded || isUpgraded || caches.get(HAD_CLEAR_SECRETS, "")?.answer === true;
  return caches.set(HAD_CLEAR_SECRETS, "", { answer }).answer;
}

export async function exposedSecrets(store: GraphStore, id: string): Promise<readonly ClearSecret[]> {
  const digest = (await store.condition({ kind: "device", id }, SECRETS_EXPOSED))?.observation;
  if (digest === undefined) return [];
  return (JSON.parse(await store.documents.getText(digest)) as { readonly secrets: readonly ClearSecret[] }).secrets;
}

/** Does nothing if these are recorded already. */
export async function recordExposed(
  { store, caches }: CacheContext,
  id: string,
  secrets: readonly ClearSecret[],
): Promise<void> {
  const subject = { kind: "device", id } as const;
  const isExposed = secrets.length > 0;
  const document = canonicalText({ format: "tenure-exposed-secrets/1", secrets });
  const observation = isExposed ? await store.documents.put(document) : undefined;
  if ((await store.condition(subject, SECRETS_EXPOSED))?.observation === observation) return;
  caches.set(HAD_CLEAR_SECRETS, "", { answer: true });
  const paths = [...new Set(secrets.map(({ path }) => path))];
  await store.recordCondition({
    subject,
    type: SECRETS_EXPOSED,
    status: isExposed ? "true" : "false",
    reason: isExposed ? "StoredInClear" : "Changed",
    message: isExposed ? namesText(paths, 5) : "the secrets that were stored in clear text have been changed",
    path: undefined,
    revision: undefined,
    observation,
  });
}
