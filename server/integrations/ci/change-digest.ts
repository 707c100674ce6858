/** The digest that a pull request shows, and whether a review of one plan covers another. */
import { jsonDigest } from "../../base/json-digest.ts";
import { type PartsContext, changeParts } from "../../delivery/plans/carry/change-parts.ts";
import type { ChangeParts } from "../../delivery/plans/carry/compare-changes.ts";
import { explainedDifferences } from "../../delivery/plans/carry/explain-differences.ts";
import { unlessPruned } from "../../base/stored/stored-plan.ts";
import type { CiContext } from "./ci-context.ts";
import type { CiJob, JobPlan } from "./ci-log.ts";
import type { Showing, ShownChange } from "./count-reviews.ts";

/**
 * `permissions` stands for the options that the header lacks. Operations count only where they do not follow from desired
 * state, so an outage leaves the digest as it is.
 */
export async function changeDigest(context: PartsContext, plan: JobPlan, permissions: string): Promise<string> {
  const { common, devices } = await partsOf(context, plan);
  const parts = [...devices].map(
    ([id, { desired, read, isPredicted }]) => [id, [desired, isPredicted || read]] as const,
  );
  return jsonDigest({
    format: "tenure-change/2",
    common: Object.fromEntries(common),
    devices: Object.fromEntries(parts),
    permissions,
  });
}

/** What a `Showing` keeps of a plan. `reads` outlasts the plan's documents. */
export async function shownChange(context: PartsContext, plan: JobPlan, { permissions }: CiJob): Promise<ShownChange> {
  const { devices, losses } = await partsOf(context, plan);
  const reads = jsonDigest(Object.fromEntries([...devices].map(([id, { read }]) => [id, read])));
  return {
    header: plan.header,
    contents: plan.contents,
    permissions: permissions?.digest ?? "",
    reads,
    ...(losses && { losses: jsonDigest(losses.toSorted()) }),
  };
}

/** Compares what the change digest leaves out, because an outage would alter it. */
export function hasSameReads(shown: ShownChange | undefined, now: ShownChange | undefined): boolean {
  if (shown === undefined) return true;
  return shown.reads === now?.reads && (shown.losses ?? now.losses) === now.losses;
}

/** How the job's plan differs from one that the comment showed. Empty if it is the same change. */
export async function differencesFromShown(
  context: CiContext,
  showing: Showing,
  job: CiJob,
  plan: JobPlan & { readonly digest: string },
): Promise<readonly string[]> {
  const own = await shownChange(context, plan, job);
  if (showing.digest === plan.digest && hasSameReads(showing.change, own)) return [];
  const shown = showing.change ?? previewOf(context, showing);
  const parts = shown && (await unlessPruned(partsOf(context, shown)));
  if (shown === undefined || parts === undefined) return ["the reviewed plan is no longer stored, so review it again"];
  return [
    ...(shown.permissions === own.permissions ? [] : ["it has other options"]),
    ...(await explainedDifferences(context, parts, await partsOf(context, plan))),
  ];
}

function partsOf(context: PartsContext, { header, contents }: JobPlan): Promise<ChangeParts> {
  return changeParts(context, { digest: header, contents });
}

/** Releases up to 0.18 recorded only a digest, which had another format. Their job names the plan. */
function previewOf({ log }: CiContext, { digest }: Showing): Omit<ShownChange, "reads"> | undefined {
  for (const { result, permissions } of log.table.jobs)
    if (result?.kind === "planned" && result.digest === digest)
      return { header: result.header, contents: result.contents, permissions: permissions?.digest ?? "" };
  return undefined;
}
