/** The request behind a version. It is stored with the version, which outlives a prune of its plan. */
import type { RunningVersion, VersionAuthor, VersionList } from "../../../contract/api/running/views.ts";
import type { CacheContext } from "../../base/caches.ts";
import { inGroups } from "../../base/in-groups.ts";
import { planCredit } from "../../base/stored/plan-credit.ts";

export async function versionCredit(
  context: CacheContext,
  author: VersionAuthor,
): Promise<Pick<RunningVersion, "author" | "request">> {
  if (author.kind !== "plan") return { author };
  const view = await context.store.plan(author.plan);
  if (view === undefined) return { author };
  const { author: person, plannedAgainBy, title, comment, approvers } = await planCredit(context, view.plan);
  return {
    author:
      person === author.user ? author : { ...author, requestedBy: person, ...(plannedAgainBy && { plannedAgainBy }) },
    request: { title, comment, approvers },
  };
}

/** Releases up to 0.27 stored only the plan and its author. */
export async function creditedVersion(context: CacheContext, version: RunningVersion): Promise<RunningVersion> {
  return version.request === undefined ? { ...version, ...(await versionCredit(context, version.author)) } : version;
}

export async function creditedList(context: CacheContext, list: VersionList): Promise<VersionList> {
  const latest = list.latest && (await creditedVersion(context, list.latest));
  return { ...list, latest, rows: await inGroups(list.rows, (row) => creditedVersion(context, row)) };
}
