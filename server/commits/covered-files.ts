/** New services and definitions have no origin, so only the location of their files ties a plan to a directory. */
import type { Submission } from "../../contract/workflows.ts";
import type { PlanView } from "../../graph/reads.ts";
import type { GraphStore } from "../../graph/store.ts";
import { fileLocation } from "../changes/newer-puts/file-location.ts";
import { plannedPut } from "../changes/newer-puts/last-files.ts";
import { readableSubmission } from "../changes/stored-submission.ts";

/** Whether a file of the earlier plan may be in a directory of the later put. In doubt, its approval must not stay valid. */
export async function mayCoverFiles(
  store: GraphStore,
  later: Submission | undefined,
  earlier: PlanView,
): Promise<boolean> {
  const put = await plannedPut(store, earlier.plan);
  if (put === undefined || later?.kind !== "put") return false;
  const single = await readableSubmission(store, put.document);
  const whole = await readableSubmission(store, later.document);
  if (single === undefined || whole === undefined) return true;
  return single.files.some(
    ({ name, directory }) => directory !== undefined && fileLocation(whole, { name, directory }, []) !== "outside",
  );
}
