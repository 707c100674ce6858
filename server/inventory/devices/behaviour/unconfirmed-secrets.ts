/**
 * Secrets that were sent without an acknowledgement, and that no read can verify. Tenure does not learn the text that
 * the device shows for them. So they are drift, and an enforce plan writes them again.
 */
import { unverifiableSecrets } from "../../../../plan/apply/unverifiable-secrets.ts";
import { type Lesson, sameFingerprint } from "../../../../plan/device/device-memory.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import type { SectionBase } from "../../transactions/section-base.ts";

/** The device has this condition while its memory lists such a secret. */
export const SECRET_UNCONFIRMED = "SecretUnconfirmed";

const SHOWN_PATHS = 3;

/** The lesson of a write that was never answered. A secret that the device shows as it was sent needs no answer. */
export function withoutAcknowledgement(base: SectionBase, { secrets = [], gone = [] }: Lesson): Lesson {
  const proven = secrets.filter(({ desired, shown }) => sameFingerprint(desired, shown));
  const provenPaths = new Set(proven.map(({ path }) => path));
  const written = new Set(unverifiableSecrets(base).map(({ path }) => path));
  const unconfirmedSecrets = [...written].filter((path) => !provenPaths.has(path));
  return {
    secrets: secrets.filter(({ path }) => provenPaths.has(path) || !written.has(path)),
    gone: [...gone, ...unconfirmedSecrets],
    unconfirmedSecrets,
  };
}

/** Undefined if there are none. */
export function unconfirmedSecretsText(device: string, paths: readonly string[] = []): string | undefined {
  if (paths.length === 0) return undefined;
  const problem = `the write of ${namesText(paths, SHOWN_PATHS)} was not acknowledged, so the device may still have the previous secret`;
  return `${problem}. To write it again, run: tenure plan create --device ${device} --direction enforce`;
}
