/** Finds the written plans that put a directory, or that tell of a service's revert. */
import type { PlanView } from "../../../graph/reads.ts";
import { isSubmitted } from "../../../services/documents/origins.ts";
import type { CacheContext } from "../../base/caches.ts";
import type { Grouping } from "../../base/stored/groups/grouped-plans.ts";
import { WRITTEN } from "../../base/stored/groups/groupings.ts";
import { candidatePlans } from "../../base/stored/groups/plans-by.ts";
import { readHeader } from "../../base/stored/plan-document.ts";
import { planContents, revisionBody } from "../../base/stored/stored-plan.ts";
import { storedSubmission } from "../../base/stored/stored-submission.ts";

const DIRECTORY = "directory ";
const SERVICE = "service ";

const PUTS_AND_REVERTS: Grouping = {
  savedAs: "puts-and-reverts",
  states: WRITTEN,
  async keysOf({ plan }, { store }) {
    const { submission, notes } = await planContents(store, plan);
    if (submission?.kind === "revert" || submission?.kind === "rollback")
      return (await revisionBody(store, plan.body))?.services.map(({ name }) => SERVICE + name) ?? [];
    if (submission?.kind !== "put") return [];
    const { directories = [] } = await storedSubmission(store, submission.document);
    const { notCorrected = [] } = notes ?? (await readHeader(store, plan.digest));
    return [...directories.map((each) => DIRECTORY + each), ...notCorrected.map(({ service }) => SERVICE + service)];
  },
};

/** Newest first. Other written plans may be among them. */
export function writtenPlansAbout(context: CacheContext, directory: string, service?: string): AsyncIterable<PlanView> {
  const isWanted = (key: string): boolean =>
    key.startsWith(DIRECTORY)
      ? isSubmitted({ directories: [key.slice(DIRECTORY.length)] }, directory)
      : key.slice(SERVICE.length) === service;
  return candidatePlans(context, { among: "written", grouping: PUTS_AND_REVERTS, isWanted });
}
