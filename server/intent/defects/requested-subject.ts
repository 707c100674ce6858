/** The services and devices that the input of a computation names. Read only after it has failed. */
import type { EditDocument, ProposalDocument } from "../../../contract/documents.ts";
import type { Submission } from "../../../contract/workflows.ts";
import { readFormat } from "../../../graph/documents/typed-documents.ts";
import type { ErrorSubject } from "../../../model/error-subject.ts";
import { decryptedSubmission } from "../../base/stored/stored-submission.ts";
import { readHeader } from "../../base/stored/plan-document.ts";
import type { ServerContext } from "../../inventory/server-context.ts";
import { readFiles } from "../../base/stored/read-files.ts";

export interface ComputationInput {
  /** Its id. */
  readonly device?: string | undefined;
  /** The digest of a ProposalDocument. */
  readonly proposal?: string | undefined;
  /** A string is the id of an import. */
  readonly submission?: Submission | string | undefined;
}

export async function requestedSubject(context: ServerContext, input: ComputationInput): Promise<ErrorSubject> {
  const { device, proposal, submission } = input;
  const devices = device === undefined ? {} : await deviceNames(context, [device]);
  if (proposal !== undefined) return { ...(await proposalSubject(context, proposal)), ...devices };
  return typeof submission === "object" ? submissionSubject(context, submission) : devices;
}

async function proposalSubject({ read }: ServerContext, digest: string): Promise<ErrorSubject> {
  const { services, wishes } = await readFormat<ProposalDocument>(read, digest, "tenure-proposal/1");
  return { services: services.map(({ name }) => name), devices: wishes.map(({ name }) => name) };
}

async function submissionSubject(context: ServerContext, submission: Submission): Promise<ErrorSubject> {
  const { store, read } = context;
  switch (submission.kind) {
    case "put":
      return putSubject(context, submission.document);
    case "remove": {
      const { targets = [] } = (await store.service(submission.service)) ?? {};
      return { services: [submission.service], ...(await deviceNames(context, targets)) };
    }
    case "edit":
      return deviceNames(context, (await readFormat<EditDocument>(read, submission.document, "tenure-edit/1")).devices);
    case "decommission":
    case "rollback":
      return submission.devices === "all" ? {} : deviceNames(context, submission.devices);
    case "revert": {
      const reverted = await store.plan(submission.plan);
      const { sections = {} } = reverted === undefined ? {} : await readHeader(store, reverted.plan.digest);
      return deviceNames(context, Object.keys(sections));
    }
    case "remove-definition":
      return {};
  }
}

/** A target may be a selector. */
async function putSubject({ store, caches }: ServerContext, digest: string): Promise<ErrorSubject> {
  const { files } = await decryptedSubmission(store, digest);
  const parsed = await readFiles(caches, files);
  const instances = parsed.kind === "ok" ? parsed.value.instances : [];
  const targets = instances.flatMap((each) => each.targets.map(({ name }) => name));
  return { services: instances.map(({ name }) => name), devices: [...new Set(targets)] };
}

async function deviceNames({ store }: ServerContext, ids: readonly string[]): Promise<ErrorSubject> {
  const names = new Map((await store.devices()).map(({ id, name }) => [id, name]));
  return { devices: ids.map((id) => names.get(id) ?? id) };
}
