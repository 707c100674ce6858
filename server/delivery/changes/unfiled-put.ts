/** A put of documents that are in no file, as the console's form makes it. */
import { mainOrigin } from "../../../services/documents/origins.ts";
import type { PresentState } from "../../../services/put/present-state.ts";
import { guardedPut } from "../../../services/put/guarded-put.ts";
import type { ProposedPut } from "../../../services/put/put.ts";
import { rivalErrors } from "../../../services/resources/rivals.ts";
import { orRefuse, refusal } from "../../inventory/compile-context.ts";
import type { PutDocuments } from "./put-documents.ts";

export async function unfiledPut(documents: PutDocuments, present: PresentState): Promise<ProposedPut> {
  const unfiled = withUnfiledServices(documents);
  const result = await guardedPut(unfiled, present);
  // A rival may be refused for taking a value of the other service. Its own error says better what to do.
  const judged =
    result.kind === "ok"
      ? result
      : await guardedPut({ ...unfiled, submission: { ...unfiled.submission, repair: true } }, present);
  if (judged.kind === "ok") refuseRivals(judged.value, documents);
  return orRefuse(result);
}

/** Marks each new service for the next pull. */
function withUnfiledServices(documents: PutDocuments): PutDocuments {
  const { instances, stored, submission } = documents;
  const added = instances.filter(({ written }) => !stored.has(written.name));
  const unfiled = added.map(({ written: { name }, targets }) => ({
    name,
    origin: mainOrigin([...stored.values()], targets),
    splitFrom: undefined,
  }));
  return { ...documents, submission: { ...submission, unfiled } };
}

function refuseRivals({ proposal }: ProposedPut, { instances, stored, records }: PutDocuments): void {
  const submitted = new Set(instances.map(({ written }) => written.name));
  const names = new Map(records.map(({ id, name }) => [id, name]));
  const errors = proposal.body.services
    .filter((each) => each.kind === "put")
    .filter(({ name }) => submitted.has(name))
    .flatMap((each) => rivalErrors(each, stored, (id) => names.get(id) ?? id));
  if (errors.length > 0) throw refusal(errors);
}
