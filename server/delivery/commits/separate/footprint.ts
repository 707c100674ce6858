/** The documents that a put changes, and the definitions on which its changed services rest. */
import type { DocumentNames, PutCommit, SeparateCommit } from "../../../../contract/commit.ts";
import type { ProposalDocument } from "../../../../contract/documents.ts";
import type { Submission } from "../../../../contract/workflows.ts";
import { sharedDocument } from "../../../../graph/documents/shared-documents.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import type { PlannedInstance } from "../../../../plan/documents/plan-document.ts";
import type { RevisionBody } from "../../../../services/desired-state.ts";
import { documentsOf } from "../../../../services/instance-details.ts";
import { storedSubmission } from "../../../base/stored/stored-submission.ts";
import { revisionBody } from "../../../base/stored/stored-plan.ts";

export interface Footprint extends DocumentNames {
  readonly uses: readonly string[];
}

export function footprintOf(instances: readonly PlannedInstance[], body: RevisionBody | undefined): Footprint {
  const services = new Set(instances.flatMap(({ service, renamedFrom = service }) => [service, renamedFrom]));
  const used = (body?.services ?? []).flatMap((write) =>
    write.kind === "put" && services.has(write.name) ? documentsOf(write) : [],
  );
  return {
    services: [...services],
    definitions: (body?.definitions ?? []).map(({ name }) => name),
    uses: [...new Set(used.map(({ name }) => name))],
  };
}

export function areIndependent(a: Footprint, b: Footprint): boolean {
  return (
    !overlap(a.services, b.services) &&
    !overlap(a.definitions, [...b.definitions, ...b.uses]) &&
    !overlap(a.uses, b.definitions)
  );
}

function overlap(a: readonly string[], b: readonly string[]): boolean {
  const names = new Set(a);
  return b.some((name) => names.has(name));
}

function readProposal(store: GraphStore, digest: string): Promise<ProposalDocument> {
  return sharedDocument((each) => store.documents.getText(each), digest);
}

export async function proposalFootprint(store: GraphStore, proposal: string): Promise<Footprint> {
  const { instances = [], body } = await readProposal(store, proposal);
  return footprintOf(instances, await revisionBody(store, body));
}

/** The commits whose documents the proposal leaves out. */
export async function leftOutBy(store: GraphStore, proposal: string | undefined): Promise<readonly SeparateCommit[]> {
  return proposal === undefined ? [] : ((await readProposal(store, proposal)).leftOut ?? []);
}

/** A service that the put repairs is among its own documents too. */
export async function asSeparate(
  store: GraphStore,
  { commit, document }: Extract<Submission, { readonly kind: "put" }> & { readonly commit: PutCommit },
  proposal: string,
): Promise<SeparateCommit> {
  const { services, definitions } = await proposalFootprint(store, proposal);
  const { repair } = await storedSubmission(store, document);
  return {
    commit,
    services: [...new Set([...services, ...(typeof repair === "object" ? repair : [])])],
    definitions,
    leftOut: (await leftOutBy(store, proposal)).map((each) => each.commit.link.id),
  };
}
