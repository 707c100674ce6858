import { shared } from "../../model/grouped.ts";
import type { ServiceForm } from "../apply/forms.ts";
import type { Run } from "../database/ladybug.ts";
import { loadText } from "../database/stored-text.ts";
import type { DocumentStore } from "../documents/document-store.ts";
import { SERVICES_AT } from "../statements/reads.ts";
import { isLostDocument } from "../store-error.ts";
import { type CheckFinding, MAX_FINDINGS } from "./finding.ts";

/** Values of pools that have several holders at this revision. */
export async function valuesHeldTwice(
  read: Run,
  documents: DocumentStore,
  revision: number,
): Promise<readonly CheckFinding[]> {
  const held: { readonly value: string; readonly service: string }[] = [];
  for (const row of await read(SERVICES_AT, { revision })) {
    try {
      const form = JSON.parse(await loadText(String(row["form"]), documents)) as ServiceForm;
      for (const { pool, value } of form.details?.allocations ?? [])
        held.push({ value: `${pool} ${value}`, service: String(row["service"]) });
    } catch (error) {
      // A damaged row or document is a finding of its own.
      if (!(error instanceof SyntaxError) && !isLostDocument(error)) throw error;
    }
  }
  return shared(held, ({ value }) => value)
    .slice(0, MAX_FINDINGS)
    .map(([value, all]) => ({
      code: "held-twice",
      place: `${value}: ${all.map(({ service }) => service).join(", ")}`,
    }));
}
