import type { GraphStore } from "../../../graph/store.ts";
import { documentLabel } from "../../../plan/review/services/document-label.ts";
import type { RevisionBody } from "../../../services/desired-state.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import type { Reason } from "../../../plan/review/reason.ts";

/** The commit decrypts new definitions. A missing key must stop the change before any device is written. */
export async function unreadableDefinitions(
  { documents }: GraphStore,
  body: RevisionBody | undefined,
): Promise<readonly Reason[]> {
  const remedy = "check the secrets key, or put it again";
  for (const { name, document } of body?.definitions ?? [])
    if ((await documents.has(document)) && (await unlessPruned(documents.get(document))) === undefined)
      return [
        {
          code: "definition-unreadable",
          subject: { kind: "definition", name },
          message: `the submitted ${documentLabel(name)} cannot be decrypted; ${remedy}`,
          remedy,
        },
      ];
  return [];
}
