/**
 * The values for which `tenure status` asks for a pull: a device got them after its adoption, and no service states them.
 *
 * A directory that left out most of a device at its adoption states only a part of it, and each put accepts the rest.
 * Here the oldest service is of revision 5, and the last put gave revision 8:
 *
 *     revision of the value   most of the device is stated   most is left out
 *     1                       no                             no
 *     6                       yes                            no
 *     9                       yes                            yes
 */
import { isWithin, listPathText } from "../../model/path.ts";
import { type StatedShareOptions, statedShare } from "../discovery/stated-share.ts";
import type { ValueSurvey } from "../discovery/survey.ts";
import { type UnstatedValue, unstatedValues } from "../discovery/unstated-values.ts";

export interface OriginRevisions {
  /** That of the origin's oldest service on the device. */
  readonly adopted: number;
  readonly lastPut: number;
}

export async function unpulledValues(
  survey: ValueSurvey,
  { adopted, lastPut }: OriginRevisions,
  options: StatedShareOptions,
): Promise<readonly UnstatedValue[]> {
  const unstated = unstatedValues(survey).filter(({ isWithheld }) => !isWithheld);
  const sinceLastPut = unstated.filter(({ since }) => since > lastPut);
  // A pull need not have written a default.
  const older = unstated.filter(({ since, isDefault }) => since <= lastPut && !isDefault);
  const leftOut = older.filter(({ since }) => since <= adopted);
  if (leftOut.length > survey.target.desired.links.length) return sinceLastPut;
  const beforeLastPut = older.filter(({ since }) => since > adopted);
  return [...sinceLastPut, ...(await notRebuilt(beforeLastPut, survey, options))];
}

/** A pulled resource also gives an empty device supporting nodes that it does not own. Finding them costs a put. */
async function notRebuilt(
  values: readonly UnstatedValue[],
  survey: ValueSurvey,
  options: StatedShareOptions,
): Promise<readonly UnstatedValue[]> {
  if (values.length === 0) return values;
  const share = await statedShare(survey, options);
  const rest = new Set(share.rest.map(({ path }) => path));
  return values.filter(({ path }) => isWithin(path, rest) || rest.has(listPathText(path)));
}
