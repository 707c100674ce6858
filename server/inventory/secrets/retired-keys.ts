/** Work that was compiled or read before a key rotation, and resumes after it, holds fingerprints that no longer compare. */
import { readFormat, readObservation } from "../../../graph/documents/typed-documents.ts";
import { retiredKeyIds } from "./last-rotation.ts";
import { type PlanSection, sectionFormat } from "../../../plan/documents/plan-document.ts";
import { RefusedError } from "../../base/refused-error.ts";
import type { ServerContext } from "../server-context.ts";

interface PreparedChange {
  readonly body: string | undefined;
  readonly sections: readonly { readonly section: string }[];
}

export async function refuseRetiredKeys(
  { store, read }: Pick<ServerContext, "store" | "read">,
  { body, sections }: PreparedChange,
  anyDevice: string | undefined,
): Promise<void> {
  const retired = anyDevice === undefined ? [] : await retiredKeyIds(store, anyDevice);
  if (retired.length === 0) return;
  const documents = new Set(body === undefined ? [] : [body]);
  for (const { section } of sections) {
    const { goalBefore, goalAfter, observation } = await readFormat<PlanSection>(read, section, sectionFormat);
    documents
      .add(goalBefore)
      .add(goalAfter)
      .add((await readObservation(read, observation)).content);
  }
  for (const digest of documents) {
    const text = await read(digest);
    if (retired.some((id) => text.includes(id)))
      throw new RefusedError(
        "the secrets key was rotated while this change was being prepared. Nothing was changed. Repeat the command.",
        [],
      );
  }
}
