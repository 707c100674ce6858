/** The laws of a resource for the `native` member of a discovered document. */
import { isDeepStrictEqual } from "node:util";
import { parse } from "yaml";
import { documentText } from "../../../../services/discovery/document-text.ts";
import type { Draft } from "../../../../services/discovery/findings.ts";
import type { ResourceLab } from "../lab.ts";
import { readingOf } from "./read-back.ts";
import { Trial, changesOf } from "./trial.ts";

const hasAddress = ({ ipv4 = [], ipv6 = [] }): boolean => ipv4.length + ipv6.length > 0;

/** Adoption changes nothing. Deleting the settings changes no field, and writing them again restores the object. */
export async function checkNativeSettings(start: ResourceLab, draft: Draft): Promise<void> {
  const { native, ...plain } = parse(documentText(draft, "subject", ["r1"]));
  if (native === undefined) return;
  const trial = new Trial(start, draft.kind, {});
  const require = (holds: boolean, law: string): void => trial.require(holds, law, start, [draft.body]);
  const changes = () => changesOf(start, trial.lab).filter(({ before, after }) => (before ?? after)!.kind !== "order");
  await trial.lab.put([{ ...plain, native }]);
  require(changesOf(start, trial.lab).length === 0, "adoption with native settings changes nothing");

  await trial.lab.put([plain]);
  // Without this line, IOS would delete the addresses that the fields state.
  const isNeeded = isDeepStrictEqual(native, { "ios-cli": { "no-switchport": true } }) && hasAddress(plain.spec);
  if (isNeeded) require(changes().length === 0, "a native setting that the fields need stays");
  else require(changes().length > 0 && changes().every(({ after }) => !after), "a deleted native setting is deleted");
  const fields = [start, trial.lab].map((lab) => readingOf(lab, draft.kind));
  require(isDeepStrictEqual(fields[0], fields[1]), "native settings are no fields");

  try {
    await trial.lab.put([{ ...plain, native }]);
  } catch (error) {
    // The drawn settings may be a combination that no real device has, such as family iso on a switchport.
    if (error.message.includes("Junos does not commit")) return;
    throw error;
  }
  require(changes().length === 0, "native settings restore the object");
}
