/** A job that runs a procedure does not put its directory, so that put must have nothing to do. */
import type { CiProcedure } from "../../../../contract/api/ci/requests.ts";
import type { CompiledProposal } from "../../../../contract/activities/plan.ts";
import { commitText } from "../../../../contract/commit.ts";
import type { ProposalDocument } from "../../../../contract/documents.ts";
import type { Submission } from "../../../../contract/workflows.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { proposalSteps } from "../../../delivery/changes/proposals.ts";
import { RefusedError } from "../../../base/refused-error.ts";
import { RequestError } from "../../../base/request-error.ts";
import { readFiles } from "../../../base/stored/read-files.ts";
import { type PutRequest, storePut } from "../../../operations/services/service-changes.ts";
import { heldIn } from "../branch-history.ts";
import type { CiContext } from "../ci-context.ts";
import type { CiJob } from "../ci-log.ts";
import { procedureRefusal } from "./procedure-jobs.ts";
import type { NamedCommit } from "../../../base/forges/repositories.ts";

export interface DirectoryPut {
  readonly request: PutRequest;
  readonly commit: NamedCommit;
  readonly actor: string;
}

/** Error: `ci-procedure`, or the refusal of the put. No device is contacted. */
export async function requireOnlyProcedure(
  context: CiContext,
  job: CiJob,
  procedure: CiProcedure,
  put: DirectoryPut,
): Promise<void> {
  await refuseSharedDocuments(context, procedure, put.request.files);
  const changes = await directoryChanges(context, job, put);
  if (changes.length > 0)
    throw procedureRefusal(
      `procedure ${procedure.file.name} cannot run together with other changes of ${job.directory}: ${namesText(changes)}`,
      "apply those changes first, from a pull request of their own",
    );
}

/** The directory and the procedure would each undo the other's put. */
async function refuseSharedDocuments(
  { caches }: CiContext,
  procedure: CiProcedure,
  directory: PutRequest["files"],
): Promise<void> {
  const documentsIn = async (files: PutRequest["files"]): Promise<readonly string[]> => {
    const read = await readFiles(caches, files);
    const documents = read.kind === "ok" ? [...read.value.instances, ...read.value.definitions] : [];
    return documents.map(({ kind, name }) => `${kind} ${name}`);
  };
  const own = new Set(await documentsIn(directory));
  for (const file of procedure.files) {
    const shared = (await documentsIn([file])).filter((each) => own.has(each));
    if (shared.length > 0)
      throw procedureRefusal(
        `${file.name} is the file of a step, and the directory also has ${namesText(shared)}`,
        "rename or remove that document in the step's file",
      );
  }
}

async function directoryChanges(context: CiContext, job: CiJob, put: DirectoryPut): Promise<readonly string[]> {
  const { submission } = await storePut(context, { ...put.request, repair: false, allTargets: false }, put.commit);
  const { empty, proposal } = await compile(context, job, submission, put.actor);
  const { instances = [], definitions, leftOut = [] } = await sharedDocument<ProposalDocument>(context.read, proposal);
  const named = [
    ...instances.map(({ service }) => `service ${service}`),
    ...definitions.map(({ name }) => `definition ${name}`),
  ];
  if (!empty) return named.length > 0 ? named : ["the nodes of outdated services"];
  const kept = new Set(leftOut.map(({ commit }) => commit.link.id));
  return (await heldIn(context, job.directory))
    .map(({ separate }) => separate.commit)
    .filter(({ link, unmerged }) => unmerged !== true && put.commit.ancestors.includes(link.id) && !kept.has(link.id))
    .map(({ link }) => `the revert of scheduled commit ${commitText(link)}`);
}

async function compile(
  context: CiContext,
  job: CiJob,
  submission: Submission,
  actor: string,
): Promise<CompiledProposal> {
  try {
    return await proposalSteps(context).compileProposal({ submissionId: job.id, submission, actor });
  } catch (error) {
    if (!(error instanceof RefusedError)) throw error;
    throw new RequestError(400, {
      code: "Refused",
      message: error.message,
      diagnostics: error.diagnostics.slice(0, 20),
    });
  }
}
