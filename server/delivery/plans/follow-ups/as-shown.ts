/** `plan refresh --as-shown`: the edit of a plan that failed verification, with the lines that its devices showed. */
import type { EditDocument, ShownDocument } from "../../../../contract/documents.ts";
import { canonicalJson } from "../../../../graph/canonical-json.ts";
import { readFormat } from "../../../../graph/documents/typed-documents.ts";
import type { PlanView } from "../../../../graph/reads.ts";
import type { GraphStore } from "../../../../graph/store.ts";
import { namesText } from "../../../../plan/text/value-text.ts";
import { conflict } from "../../../base/request-error.ts";
import { committedRevision, planContents, unlessPruned } from "../../../base/stored/stored-plan.ts";
import { shownBasis } from "../../../../services/edits/shown-edit.ts";
import { openedAt } from "../../../../graph/plans/plan-view.ts";

const NAMED_LINES = 20;

type Correction =
  | { readonly kind: "edit"; readonly document: string; readonly shown: readonly ShownDocument[] }
  | { readonly kind: "refused"; readonly reason: string; readonly remedy: string };

export async function canPlanAsShown(store: GraphStore, view: PlanView): Promise<boolean> {
  return (await unlessPruned(correctionOf(store, view)))?.kind === "edit";
}

/** Returns the digest of the corrected edit. */
export async function storeShownEdit(store: GraphStore, view: PlanView): Promise<string> {
  const correction = await correctionOf(store, view);
  if (correction.kind === "refused")
    throw conflict("wrong-state", `cannot plan ${view.plan.plan} as shown: ${correction.reason}`, correction.remedy);
  const edit = await readFormat<EditDocument>(
    (each) => store.documents.getText(each),
    correction.document,
    "tenure-edit/1",
  );
  const revision = await store.revisionBefore(openedAt(view));
  const shown = [...(edit.shown ?? [])];
  for (const each of correction.shown) {
    const desired = await store.desiredDevice(each.device, { revision });
    shown.push({ ...each, basis: desired === undefined ? [] : shownBasis(each, desired) });
  }
  return store.documents.put(canonicalJson({ ...edit, shown } satisfies EditDocument));
}

async function correctionOf(store: GraphStore, view: PlanView): Promise<Correction> {
  const { plan } = view.plan;
  const shown = await shownDocuments(store, plan);
  if (shown.length === 0)
    return {
      kind: "refused",
      reason: "no CLI device showed other lines in place of the planned ones",
      remedy: `tenure plan refresh ${plan}`,
    };
  const lines = namesText(
    shown.flatMap((each) => each.lines.map((line) => `${each.name}: ${line}`)),
    NAMED_LINES,
  );
  const remedy = `in the service or file, write the lines as the device stores them (add extra lines, omit missing ones): ${lines}`;
  const { submission } = await planContents(store, view.plan);
  if (submission?.kind !== "edit") return { kind: "refused", reason: "it was not made by set, delete or load", remedy };
  if ((await committedRevision(store, view)) !== undefined)
    return { kind: "refused", reason: "the desired configuration already has its change", remedy };
  const [obstacle] = shown.flatMap((each) => each.obstacle ?? []);
  if (obstacle !== undefined) return { kind: "refused", reason: obstacle, remedy };
  return { kind: "edit", document: submission.document, shown };
}

async function shownDocuments(store: GraphStore, plan: string): Promise<readonly ShownDocument[]> {
  const read = (digest: string): Promise<string> => store.documents.getText(digest);
  const digests = (await store.outcomes(plan)).flatMap(({ outcome }) => outcome.shown ?? []);
  return Promise.all(digests.map((digest) => readFormat<ShownDocument>(read, digest, "tenure-shown/1")));
}
