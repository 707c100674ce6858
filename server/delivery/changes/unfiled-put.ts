/** A put of documents that are in no file, as the form of a built-in kind makes it. */
import { mainOrigin } from "../../../services/documents/origins.ts";
import type { ProposedPut } from "../../../services/put/put.ts";
import { rivalErrors } from "../../../services/resources/rivals.ts";
import { refusal } from "../../inventory/compile-context.ts";
import type { PutDocuments } from "./put-documents.ts";

/** Marks each new service for the next pull. */
export function withUnfiledServices(documents: PutDocuments): PutDocuments {
  const { instances, stored, submission } = documents;
  const added = instances.filter(({ written }) => !stored.has(written.name));
  const unfiled = added.map(({ written: { name }, targets }) => ({
    name,
    origin: mainOrigin([...stored.values()], targets),
    splitFrom: undefined,
  }));
  return { ...documents, submission: { ...submission, unfiled } };
}

export function refuseRivals({ proposal }: ProposedPut, { instances, stored, records }: PutDocuments): void {
  const submitted = new Set(instances.map(({ written }) => written.name));
  const names = new Map(records.map(({ id, name }) => [id, name]));
  const errors = proposal.body.services
    .filter((each) => each.kind === "put")
    .filter(({ name }) => submitted.has(name))
    .flatMap((each) => rivalErrors(each, stored, (id) => names.get(id) ?? id));
  if (errors.length > 0) throw refusal(errors);
}
