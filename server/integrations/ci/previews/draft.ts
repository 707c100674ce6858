/** The stored plan of a preview. */
import type { PlanHeader } from "../../../../plan/documents/plan-document.ts";
import { inGroups } from "../../../base/in-groups.ts";
import { type SectionFacts, readHeader, sectionFacts } from "../../../base/stored/plan-document.ts";
import type { PlanParts } from "../../../base/stored/plan-scope.ts";
import { revisionBody } from "../../../base/stored/stored-plan.ts";
import type { CiContext } from "../ci-context.ts";
import { type CiJob, pullKey } from "../ci-log.ts";
import { changeSteps } from "../../../../plan/procedure/steps.ts";

export interface Draft extends PlanParts {
  readonly job: CiJob;
  /** The change digest. */
  readonly digest: string;
  readonly headerDigest: string;
  readonly contentsDigest: string | undefined;
  readonly header: PlanHeader;
  /** A procedure has those of all its steps, in order. */
  readonly sections: readonly (SectionFacts & { readonly section: string })[];
  readonly stepBodies: readonly PlanParts["body"][];
  readonly isEmpty: boolean;
}

/** Undefined unless the job has a plan. */
export async function readDraft(context: CiContext, job: CiJob | undefined): Promise<Draft | undefined> {
  if (job?.result?.kind !== "planned") return undefined;
  const { header: headerDigest, contents: contentsDigest, digest } = job.result;
  const header = await readHeader(context.store, headerDigest);
  const steps = await inGroups(header.procedure ? changeSteps(header.procedure) : [], ({ plan }) =>
    readHeader(context.store, plan),
  );
  const digests = [header, ...steps].flatMap((each) => Object.values(each.sections));
  const sections = await inGroups(digests, async (section) => ({
    ...(await sectionFacts(context, section)),
    section,
  }));
  const body = await revisionBody(context.store, header.revisionBody);
  const isEmpty = (body ?? header.procedure) === undefined && sections.every(({ operations }) => operations === 0);
  const stepBodies = await inGroups(steps, (each) => revisionBody(context.store, each.revisionBody));
  return { job, digest, headerDigest, contentsDigest, header, sections, body, stepBodies, isEmpty };
}

/** The other previews of the job's pull request that showed a plan, oldest first. */
export function shownPreviews({ log }: CiContext, job: CiJob): readonly CiJob[] {
  const key = pullKey(job);
  return log.table.jobs.filter(
    (each) =>
      each.id !== job.id &&
      each.kind === "plan" &&
      !each.isMergeGroup &&
      each.reported?.state === "planned" &&
      pullKey(each) === key,
  );
}
