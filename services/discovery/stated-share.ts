/** Answers "is this device completely in Git?" with the figure of `tenure discover`, and without a search for documents. */
import { isSubmitted } from "../documents/origins.ts";
import type { Share } from "./findings.ts";
import { redacted, redactorOf } from "./fingerprints.ts";
import { rebuild } from "./rebuild.ts";
import { shareOf, startOf } from "./share.ts";
import type { StoredDocuments } from "./stored-documents.ts";
import type { ValueSurvey } from "./survey.ts";
import type { ProofOptions } from "./trials.ts";

export interface StatedShareOptions extends ProofOptions {
  readonly stored: StoredDocuments;
  readonly origin: string;
}

/** `inFiles` counts the values that the stored services of the origin give an empty device, and `owned` those of the others. */
export async function statedShare(survey: ValueSurvey, options: StatedShareOptions): Promise<Share> {
  const { stored, origin } = options;
  const { target } = survey;
  const start = await startOf(survey, options);
  const rebuilt = await rebuild([], start, target, options);
  const isInFiles = (service: string): boolean => isSubmitted({ directories: [origin] }, stored.originOf(service));
  const share = shareOf({ proved: [], skipped: [], objects: [], displaced: [], isInFiles }, rebuilt, survey);
  return redacted(share, redactorOf(target.desired));
}
